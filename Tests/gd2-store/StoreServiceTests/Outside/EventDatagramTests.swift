import StoreAPI
import Testing

@testable import StoreService

@Suite struct EventDatagramTests {
    @Test func eventsHaveGlusterdFormat() {
        let set = StoredEvent(.optionsSet, ["volume.name": "gv0", "volume.id": "1", "a.b": "x;y"])
        #expect(set.datagram(atMs: 5_000) == "5 6 name=gv0;options=,a.b,xy")
        #expect(StoredEvent(.peerAdded, ["peer.name": "h2"]).datagram(atMs: 0) == "0 0 host=h2")
    }

    @Test func credentialsAreRedacted() {
        let set = StoredEvent(.optionsSet, ["volume.name": "gv0", "features.s3plugin-seckey": "x"])
        let expected = "0 6 name=gv0;options=,features.s3plugin-seckey,REDACTED"
        #expect(set.datagram(atMs: 0) == expected)
    }

    @Test func relayedEventsAreNeverStoredAgain() {
        for name in EventName.allCases {
            let text = StoredEvent(name, ["volume.name": "gv0"]).datagram(atMs: 0) ?? ""
            #expect(DaemonEvent(Array(text.utf8)) == nil)
        }
        #expect(StoredEvent("x", gluster: "AFR_SPLIT_BRAIN", [:]).datagram(atMs: 0) == nil)
    }
}
