import FoundationEssentials
import TemporaryFolder
import Testing

@testable import StoreService

struct EtcdGateTests {
    private let place = StateOwner(addresses: ["10.0.0.2"])
    private let long = EtcdGate.storeWait

    private func isOpen(
        _ place: StateOwner?, isServed: Bool, isHere: Bool, waited: Duration
    ) -> Bool {
        EtcdGate.now(place, isServed: isServed, isHere: isHere, waited: waited) == .open
    }

    @Test func etcdStartsOnceGd2StoreServesTheNode() {
        #expect(isOpen(place, isServed: true, isHere: true, waited: .zero))
        // The addresses may have changed since.
        #expect(isOpen(place, isServed: true, isHere: false, waited: .zero))
        #expect(isOpen(nil, isServed: true, isHere: false, waited: .zero))
    }

    @Test func waitForGd2StoreTimesOutOnTheOriginalMachine() {
        #expect(!isOpen(place, isServed: false, isHere: true, waited: .zero))
        #expect(isOpen(place, isServed: false, isHere: true, waited: long))
    }

    @Test func waitsIndefinitelyForGd2StoreOnAnotherMachine() {
        #expect(!isOpen(place, isServed: false, isHere: false, waited: long * 100))
        #expect(!isOpen(nil, isServed: false, isHere: false, waited: long * 100))
    }

    @Test func refusalOverridesAllOtherConditions() {
        let refused = StateOwner(addresses: [], refusal: "it runs elsewhere", duplicate: "h2:24008")
        #expect(
            EtcdGate.now(refused, isServed: true, isHere: true, waited: long)
                == .closed("it runs elsewhere"))
    }
}

struct StateOwnerTests {
    @Test func recognizesLocalAddresses() {
        #expect(StateOwner.isOwn("127.0.0.1"))
        #expect(!StateOwner.isOwn("192.0.2.1"))
        #expect(!StateOwner.isOwn("2001:db8::1"))
        #expect(!StateOwner.isOwn("a name"))
    }

    @Test func requiresAllRecordedAddresses() {
        let place = StateOwner(addresses: ["10.0.0.2", "172.17.0.1"])
        #expect(place.isHere(["10.0.0.2", "172.17.0.1", "10.0.0.3"]))
        // Many machines have a bridge with this address.
        #expect(!place.isHere(["10.0.0.4", "172.17.0.1"]))
    }

    @Test func corruptFileLoadsAsNilAndIsReported() throws {
        try TemporaryFolder.with { directory in
            #expect(StateOwner.load(directory) == nil)
            #expect(StateOwner.damage(directory) == nil)
            let place = StateOwner(
                addresses: ["10.0.0.2"], refusal: "why", duplicate: "10.0.0.9:24008")
            try place.save(directory)
            #expect(StateOwner.load(directory) == place)
            #expect(StateOwner.damage(directory) == nil)
            try Data("{".utf8).write(to: URL(fileURLWithPath: directory + "/place.json"))
            #expect(StateOwner.load(directory) == nil)
            #expect(StateOwner.damage(directory) != nil)
        }
    }
}
