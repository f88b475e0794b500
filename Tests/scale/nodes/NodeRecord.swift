import Certificates
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import Membership
import StoreAPI
import StoreSchema
import StoreService
import SwiftASN1
import SwiftProtobuf
import X509

/// The state that a node saves after it joins.
struct NodeRecord: Codable, Sendable {
    var peer: PeerID
    var address: String
    var cluster: ClusterID?
    var certificate: String
    var key: String

    static let schema = SuiteBuild.current.newest

    /// Loads the record from its file, or joins the cluster if the file does not exist.
    static func joined(at address: String, _ options: ScaleNodes) async throws -> NodeRecord {
        let path = "\(options.directory)/\(address)"
        if let text = TextFile.read(path) {
            return try RecordCoding.decode(NodeRecord.self, from: Array(text.utf8))
        }
        var generator = SystemRandomNumberGenerator()
        let (peer, key) = (PeerID(using: &generator), KeyPair.newKey())
        let own = try KeyPair.selfSigned(key, named: "\(peer)", now: Date())
        var record = try NodeRecord(
            peer: peer, address: address, certificate: own.certificatePEM, key: own.keyPEM)
        let request = try Gd2_Node_V1_JoinRequest.with {
            $0.peerID = "\(peer)"
            $0.name = "n" + address.replacing(".", with: "-")
            $0.addresses = [address]
            $0.clientAddresses = ["\(address):24007"]
            $0.publicKey = try key.publicKey.serializeAsPEM().pemString
            $0.version = options.build
            $0.schema = UInt32(schema)
            $0.nodePort = 24_008
            $0.metadata = ["_voter": "never"]
        }
        let began = ContinuousClock.now
        let transport = try record.transport(to: options.voter[0], options)
        let reply = try await withGRPCClient(transport: transport) { client in
            try await Gd2_Node_V1_Node.Client(wrapping: client).join(request)
        }
        say("joined \(Int((.now - began) / .milliseconds(1)))")
        (record.cluster, record.certificate) = (ClusterID(reply.clusterID), reply.certificate)
        try Data(RecordCoding.encode(record)).write(to: URL(filePath: path))
        return record
    }

    /// Uses the same settings as gd2-store's `NodeConnections`.
    func transport(to host: String, _ options: ScaleNodes, monitor: HostMonitor? = nil) throws
        -> HTTP2ClientTransport.Posix
    {
        try HTTP2ClientTransport.Posix(
            target: .ipv4(address: host, port: 24_008),
            transportSecurity: .mTLS(
                certificateChain: [.bytes(Array(certificate.utf8), format: .pem)],
                privateKey: .bytes(Array(key.utf8), format: .pem)
            ) {
                $0.trustRoots = .certificates([.file(path: options.authority, format: .pem)])
                $0.serverCertificateVerification = .noHostnameVerification
            },
            config: .toNode(pace: ClusterPace(peers: options.peers), monitor: monitor))
    }

    func server(_ options: ScaleNodes) -> HTTP2ServerTransport.Posix {
        HTTP2ServerTransport.Posix(
            address: .ipv4(host: address, port: 24_008),
            transportSecurity: .mTLS(
                certificateChain: [.bytes(Array(certificate.utf8), format: .pem)],
                privateKey: .bytes(Array(key.utf8), format: .pem)
            ) { $0.trustRoots = .certificates([.file(path: options.authority, format: .pem)]) },
            config: .defaults {
                $0.connection.keepalive.clientBehavior = .init(
                    minPingIntervalWithoutCalls: .seconds(1), allowWithoutCalls: true)
            })
    }
}
