import EtcdAPI
import GD2Error
import GlusterModel
import StoreAPI
import SwiftProtobuf
import Testing

@testable import StoreService

/// The values that a node publishes are validated when they are written and when they are read.
@Suite struct PublishedValuesTests {
    private static let badURL = "https://10.0.0.3/24:2380"

    private static func configuration(_ key: String, _ value: String) -> StoreConfiguration {
        var configuration = StoreConfiguration()
        switch key {
        case "address": configuration.address = value
        case "name": configuration.name = value
        case "node-listen": configuration.nodeListen = value
        case "etcd-client-address": configuration.etcdClientAddress = value
        default: configuration.etcdPeerAddress = value
        }
        return configuration
    }

    private static func newPeerID() -> PeerID {
        var generator = SystemRandomNumberGenerator()
        return PeerID(using: &generator)
    }

    @Test(arguments: [
        ("address", "10.0.0.3:24007"), ("address", "10.0.0.3/24"), ("name", "h\n3"),
        ("node-listen", "[::]:70000"), ("node-listen", "0.0.0.0:-1"), ("node-listen", "::1:24008"),
        ("etcd-peer-address", "10.0.0.3/24:2380"), ("etcd-peer-address", "https://10.0.0.3:2380"),
        ("etcd-peer-address", "h3:2380"), ("etcd-client-address", "127.0.0.1:0"),
    ])
    func invalidSettingIsReported(key: String, value: String) {
        let problems = Self.configuration(key, value).problems()
        #expect(problems.count == 1)
        #expect(problems.first?.hasPrefix("invalid \(key) ") == true)
    }

    @Test(arguments: [
        ("address", " [fd00::3] ", "https://[fd00::3]:2380"),
        ("address", "h3.example.net.", "https://h3.example.net:2380"),
        ("etcd-peer-address", " 10.0.0.3:2381 ", "https://10.0.0.3:2381"),
    ])
    func normalizesValuesBeforePublishing(key: String, value: String, url: String) {
        let configuration = Self.configuration(key, value)
        #expect(configuration.problems() == [])
        #expect(configuration.peerURL == url)
    }

    @Test(arguments: ["24009", ":24009", ":::24009", "0.0.0.0:24009", "[::]:24009"])
    func nodeListenAcceptsAllWildcards(value: String) {
        let configuration = Self.configuration("node-listen", value)
        #expect(configuration.problems() == [])
        #expect(configuration.nodeHost == "" && configuration.nodePort == 24_009)
    }

    @Test func joinWithInvalidAddressIsRejected() throws {
        var request = Gd2_Node_V1_JoinRequest()
        request.name = "Rack 1 node 3"
        request.addresses = ["fd00::3"]
        request.clientAddresses = ["fd00::3:24007"]
        #expect(try JoinAcceptance.record(of: Self.newPeerID(), request).nodePort == nil)
        request.addresses = ["10.0.0.3/24"]
        #expect(throws: GD2Error.self) { try JoinAcceptance.record(of: Self.newPeerID(), request) }
    }

    @Test func storedRecordKeepsOnlyItsValidValues() throws {
        var peer = Peer(
            id: Self.newPeerID(), name: "h\n3", addresses: ["10.0.0.3:24007", "10.0.0.3"],
            clientAddresses: ["10.0.0.3:24007:24007", "10.0.0.3:24007"])
        peer.nodePort = 70_000
        let read = try RecordCoding.decode(Peer.self, from: RecordCoding.encode(peer))
        #expect(read.name == peer.id.description)
        #expect(read.nodeAddresses == [HostPort(host: "10.0.0.3", port: 24_008)])
        #expect(read.clientAddresses == ["10.0.0.3:24007"])
        #expect(read.invalidValues.count == 4)
        // The difference makes the node rewrite its record.
        #expect(try RecordCoding.decode(Peer.self, from: RecordCoding.encode(read)) != read)
    }

    @Test func nodeWithoutValidAddressPublishesItsOwn() {
        var known = Peer(id: Self.newPeerID(), name: "h3", addresses: ["`h3`"], clientAddresses: [])
        known.hasSetAddresses = true
        known.removeInvalidValues()
        let own = OwnPeer.record(known.id, Self.configuration("address", "10.0.0.3"), known: known)
        #expect(own.addresses.first == "10.0.0.3")
    }

    @Test func invalidURLOfOneMemberIsNotSentToEtcd() async throws {
        try await TestNode.with { node in
            let (h2, h3) = (try await node.join("h2"), try await node.join("h3"))
            try await node.settle()
            node.others.setURL(Self.badURL, of: h2)
            for (id, address) in [(h2, "10.7.7.2"), (h3, "10.7.7.3")] {
                var peer = try #require(node.node.peers.peer(id))
                peer.addresses = [address]
                try await node.write(node.keys.peer(id), peer)
            }
            try await node.settle()
            let urls = Set(try node.etcd.members().flatMap(\.peerUrls))
            #expect(
                urls == Set(["10.0.0.1", "10.0.0.2", "10.7.7.3"].map { "https://\($0):2380" }))
        }
    }

    @Test(arguments: ["https://10.0.0.3/24:2380", "https://[100::0:0:0:2]:2380"])
    func leaderCorrectsTheMemberList(url: String) async throws {
        try await TestNode.with { node in
            for name in ["h2", "h3"] { _ = try await node.join(name) }
            try await node.settle()
            let before = try node.etcd.members()
            try node.etcd.setURL(url, of: 2)
            try await node.settle()
            #expect(try node.etcd.members() == before)
        }
    }

    @Test func invalidURLInMemberRecordIsReplacedAtStart() async throws {
        try await TestNode.with { node in
            var record = try #require(await node.node.role.record)
            record.peerURL = Self.badURL
            record.initialCluster = ["a=\(Self.badURL)", "b=https://h 2:2380"]
            try record.save(node.directory)
            try await node.restarted { node in
                let arguments = node.process.runningRole?.arguments ?? []
                #expect(arguments.contains("--initial-advertise-peer-urls=https://10.0.0.1:2380"))
                #expect(arguments.contains("--initial-cluster=a=https://10.0.0.1:2380"))
                #expect(await node.node.role.record?.digest == "")
            }
        }
    }
}
