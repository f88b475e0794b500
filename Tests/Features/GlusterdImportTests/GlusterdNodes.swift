import BrickFormat
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import StoreSchema
import Synchronization
import Transaction

@testable import FeatureModel
@testable import FeatureNode

/// Fake nodes h1, h2 and so on, each with its own directory of glusterd files.
final class GlusterdNodes: QuietCore {
    let directories: [GlusterdDirectory]
    /// A volume that already exists in gd2.
    let present: Volume?
    let adopted = Mutex<[Volume]>([])
    /// Keyed by feature, then by record key.
    let records = Mutex<[String: [String: [UInt8]]]>([:])
    let events = Mutex<[String]>([])
    private let refused: [String: String]
    /// The commands sent to glusterd. The nodes in `restless` fail to suspend it.
    let orders = Mutex<[GlusterdCommand]>([])
    let restless: Set<PeerID>
    private let marked = Mutex<[PeerID: Peer]>([:])
    /// Nodes where glusterd runs.
    let running = Mutex<Set<PeerID>>([])
    let runningBricks = Mutex<[BrickPath]>([])
    /// The cluster options and option groups that were stored.
    let settingsAdded = Mutex<[String]>([])
    let failingQuestion = Mutex("")

    /// Returns the glusterd UUID of node `number`.
    static func id(_ number: Int) -> String { "00000000-0000-4000-8000-00000000000\(number)" }

    /// Creates one replicated volume, gv0, with a brick on each node.
    init(
        _ count: Int, in path: String, present: Volume? = nil, refused: [String: String] = [:],
        restless: Set<PeerID> = []
    ) throws {
        directories = (1...count).map { GlusterdDirectory(path: "\(path)/h\($0)") }
        self.present = present
        self.refused = refused
        self.restless = restless
        for (index, directory) in directories.enumerated() {
            for name in ["peers", "vols/gv0/bricks"] {
                try FileManager.default.createDirectory(
                    atPath: "\(directory.path)/\(name)", withIntermediateDirectories: true)
            }
            try write(
                "UUID=\(Self.id(index + 1))\noperating-version=100000\n", "glusterd.info", index)
            for other in 1...count where other != index + 1 {
                try write(
                    "uuid=\(Self.id(other))\nstate=3\nhostname1=h\(other)\n",
                    "peers/\(Self.id(other))", index)
            }
            let bricks = (1...count).map { "brick-\($0 - 1)=h\($0):-b\n" }.joined()
            try write(Self.info(count) + bricks, "vols/gv0/info", index)
            for brick in 1...count {
                try write(
                    """
                    uuid=\(Self.id(brick))
                    hostname=h\(brick)
                    path=/b
                    decommissioned=0
                    brick-id=gv0-client-\(brick - 1)

                    """, "vols/gv0/bricks/h\(brick):-b", index)
            }
        }
    }

    private static func info(_ count: Int) -> String {
        """
        type=2
        status=1
        sub_count=\(count)
        replica_count=\(count)
        version=4
        transport-type=0
        volume-id=bb3bce05-7366-4b9d-a0b4-a4f32f5b6511
        username=u
        password=p
        performance.cache-size=32MB

        """
    }

    /// Replaces a file on the node at `index`.
    func write(_ text: String, _ name: String, _ index: Int) throws {
        try Data(text.utf8).write(to: URL(filePath: "\(directories[index].path)/\(name)"))
    }

    func change(_ old: String, to new: String, in name: String, _ index: Int) throws {
        let bytes = try directories[index].bytes(name) ?? []
        let text = String(decoding: bytes, as: UTF8.self)
        try write(text.replacing(old, with: new), name, index)
    }

    func enableQuota(_ gfid: UInt8) throws {
        for index in directories.indices {
            try change(
                "performance.cache-size=32MB", to: "features.quota=on\nquota-version=3",
                in: "vols/gv0/info", index)
            let header = "GlusterFS Quota conf | version: v1.2\n"
            let record = String(repeating: "\0", count: 15) + "\(UnicodeScalar(gfid))\u{1}"
            try write(header + record, "vols/gv0/quota.conf", index)
        }
    }

    /// Adds the SSH key that glusterd uses for geo-replication.
    func addSessionKey() throws {
        for (index, directory) in directories.enumerated() {
            try FileManager.default.createDirectory(
                atPath: directory.path + "/geo-replication", withIntermediateDirectories: true)
            try write("secret", "geo-replication/secret.pem", index)
        }
    }

    /// Switches the volume to RDMA, which gd2 cannot import.
    func useRDMA() throws {
        for index in directories.indices {
            try change(
                "transport-type=0", to: "transport-type=1", in: "vols/gv0/info", index)
        }
    }

    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        Set(directories.indices.map { PeerID(high: 0, low: UInt64($0 + 1)) })
    }

    private func records(in directory: GlusterdDirectory, of peer: PeerID) throws(GD2Error)
        -> LegacyNode
    {
        var records = try LegacyNode(in: directory)
        records.isRunning = running.withLock { $0.contains(peer) }
        records.runningBricks = runningBricks.withLock { $0 }
        return records
    }

    /// The node's directory also serves as its root and its library directory.
    private static func issues(in directory: GlusterdDirectory) -> [HostIssue] {
        let path = directory.path
        var survey = HostSurvey(root: path, directory: path, modules: path)
        return survey.run()
    }

    func peers() async throws(GD2Error) -> [PeerID: Peer] {
        try await allPeers().reduce(into: marked.withLock { $0 }) { all, id in
            all[id] =
                all[id] ?? Peer(id: id, name: peerName(id), addresses: [], clientAddresses: [])
        }
    }

    func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error) {
        var peer = peer
        change(&peer)
        marked.withLock { $0[peer.id] = peer }
    }

    func release(_ volume: Volume, then steps: [Step], for call: RouteCall) async throws(GD2Error) {
        adopted.withLock { $0.removeAll { $0.id == volume.id } }
    }

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { records.withLock { $0[feature] ?? [:] } }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        records.withLock {
            $0[feature, default: [:]].merge(changes.compactMapValues(\.self)) { $1 }
        }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        if let order = argument as? GlusterdCommand { orders.withLock { $0.append(order) } }
        return Dictionary(
            uniqueKeysWithValues: peers.map { peer in
                let directory = directories[Int(peer.low) - 1]
                let answer = Result { () throws(GD2Error) -> Answer in
                    if call.name == failingQuestion.withLock({ $0 }) {
                        throw GD2Error(.timedOut, "timed out")
                    }
                    let found: Any =
                        if call.name == GlusterdCalls.connected.name {
                            Set(directories.indices.compactMap { PeerID(Self.id($0 + 1)) })
                        } else if call.name == HostIssue.query.name {
                            Self.issues(in: directory)
                        } else if let order = argument as? GlusterdCommand {
                            restless.contains(peer) || order == .restore
                                ? GlusterdState.running : .held
                        } else if let place = argument as? GlusterdCalls.QuotaPlace {
                            // Test bricks have no extended attributes.
                            try QuotaFile(directory.bytes("vols/\(place.volume)/quota.conf") ?? [])
                                .gfids.reduce(into: [String: QuotaLimits]()) {
                                    $0[$1] = QuotaLimits(path: "/v\(place.version)")
                                }
                        } else if let paths = argument as? Set<String> {
                            ["/b": "vg\(peer.low)"].filter { paths.contains($0.key) }
                        } else if call.name == GlusterdCalls.legacy.name {
                            try LegacyRecords("gv0", in: directory)
                        } else if let name = argument as? String {
                            try LegacyVolume(name, in: directory)
                        } else {
                            try records(in: directory, of: peer)
                        }
                    guard let found = found as? Answer else {
                        throw GD2Error(.internal, "no answer to \(call.name)")
                    }
                    return found
                }
                return (peer, answer)
            })
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        let known = adopted.withLock { $0 } + [present].compactMap(\.self)
        guard let volume = known.first(where: { "\($0.name)" == name || "\($0.id)" == name }) else {
            throw GD2Error(.notFound, "there is no volume \(name)")
        }
        return volume
    }

    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions {
        var checked = CheckedOptions()
        checked.accepted = options.filter { refused[$0.key] == nil }
        checked.refused = refused.filter { options.keys.contains($0.key) }
        return checked
    }

    func addClusterOption(_ key: String, _ value: String, for call: RouteCall?)
        async throws(GD2Error)
    {
        try await addOptionGroup("all", [key: value], for: call)
    }

    func addOptionGroup(_ name: String, _ values: [String: String], for call: RouteCall?)
        async throws(GD2Error)
    {
        guard values["unknown"] == nil else { throw GD2Error(.invalid, "no such option") }
        guard call != nil else { return }
        let lines = values.map { "\(name) \($0.key)=\($0.value)" }
        settingsAdded.withLock { $0 += lines }
    }

    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) { adopted.withLock { $0.append(volume) } }

    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }
    func volumes() async throws(GD2Error) -> [Volume] { adopted.withLock { $0 } }
    func bricks(_ places: [BrickReq], of volume: Volume) async throws(GD2Error) -> [Brick] { [] }
    func require(_ gate: FeatureGate) async throws(GD2Error) {}
    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {}
    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) { self.events.withLock { $0 += events.map(\.name) } }
}
