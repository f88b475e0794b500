import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GlusterModel
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import FeatureControl

extension RESTFixture {
    /// The ID of node n7.
    static let usedNode = SetOfThree.peer(7)

    /// Runs `body` with all features and node n7. No change waits for the nodes.
    static func withFeatures(_ body: (RESTFixture) async throws -> Void) async throws {
        try await with(
            steps: SetOfThree.Nodes(), convergence: .zero, features: ControlPart.features
        ) { rest in
            try await rest.addPeer("n7")
            try await body(rest)
        }
    }

    /// Adds a started volume with one brick, on the device /disk of `peer`.
    @discardableResult func seedVolume(
        _ name: String, on peer: PeerID = PeerID(high: 2, low: 2),
        _ edit: (inout Volume) throws -> Void = { _ in }
    ) async throws -> Volume {
        var generator = SystemRandomNumberGenerator()
        var brick = Brick(
            id: BrickID(using: &generator), peer: peer,
            path: try BrickPath(validating: "/disk/\(name)"), index: 0, isArbiter: false)
        brick.space = BrickSpace(device: "/disk", provisioner: "btrfs", bytes: 1 << 30)
        let topology = Topology(layout: .distribute, bricks: [brick])
        let id = VolumeID(using: &generator)
        let head = VolumeHead(
            id: id, name: try VolumeName(validating: name), state: .started, generation: 1,
            bricksCount: 1, digest: try TopologyDigest.hex(of: topology))
        var volume = Volume(head: head, topology: topology, options: [:])
        try edit(&volume)
        let keys = try await store.identity().keys
        try await put([
            Self.record(keys.generationLayout(id, 1), StoredLayout(topology)),
            Self.record(keys.generationBricks(id, 1, chunk: 0), StoredBricks([brick])),
            .put(key: keys.volumeName(head.name), value: Array("\(id)".utf8)),
            Self.record(keys.volumeHead(id), volume.head),
            Self.record(keys.volumeOptions(id), StoredOptions(volume.options)),
        ])
        return volume
    }

    func seedSetting(_ table: String, _ key: String, _ value: some Encodable) async throws {
        let keys = try await store.identity().keys
        try await put([Self.record(keys.featureSettings(table) + key, value)])
    }

    func seedName(_ feature: String, _ name: String, of volume: Volume) async throws {
        let key = try await store.identity().keys.featureNames(feature) + name
        try await put([.put(key: key, value: Array("\(volume.id)".utf8))])
    }

    /// Adds snapshot s1, whose only copy is on n7.
    func seedSnapshot(of volume: Volume) async throws {
        var snapshot = Snapshot(volume, id: VolumeID(high: 9, low: 9), takenMs: 1, description: nil)
        snapshot.topology.bricks[0].peer = Self.usedNode
        let prefix = try await store.identity().keys.featureRecords(Snapshot.feature, of: volume.id)
        try await put([Self.record(prefix + "s1", snapshot)])
        try await seedName(Snapshot.feature, "s1", of: volume)
    }

    /// Exports are read only if shared storage exists.
    func seedDamagedExport() async throws {
        try await seedSharedStorage()
        try await seedSetting("exports", "export/secret", ["damaged"])
    }

    private func seedSharedStorage() async throws {
        try await seedVolume(SharedStorage.volumeName) {
            $0.head.metadata[SharedStorage.metadataKey] = "enable"
        }
    }

    /// Adds one dependent of every kind to volume gv0, shared storage, n7 and its device /disk.
    func seedEveryDependent() async throws {
        try await seedSharedStorage()
        let volume = try await seedVolume("gv0", on: Self.usedNode) { volume in
            volume.head.metadata = ["claim.pool": "gv0", "claim.volume": "gv0"]
            volume.options[QuotaOption.enabled] = "on"
            let tasks = try Self.tasks(of: volume)
            volume.head.tasks = tasks
        }
        try await seedSnapshot(of: volume)
        try await seedName(BlockImage.feature, "image", of: volume)
        let device = Device(peer: Self.usedNode, path: "/disk", kind: .btrfs, bytes: 1 << 40)
        try await seedSetting(Device.table.name, device.key, device)
        var limits = QuotaLimits(path: "/")
        limits.size = QuotaLimits.Limit(hard: 1 << 20)
        let keys = try await store.identity().keys
        let quota = keys.featureRecords(QuotaLimits.feature, of: volume.id)
        try await put([Self.record(quota + "root", limits)])
        try await seedExport(of: volume)
        try await seedBackups(of: volume)
    }

    private func seedExport(of volume: Volume) async throws {
        let member = ExportGateway.Member(
            peer: Self.usedNode, interface: "eth0", address: "10.0.0.7")
        let gateway = try ExportGateway(
            name: ExportName("nas", of: .gateway), address: FloatingAddress("10.0.0.50/24"),
            routerID: 1, members: [member])
        let root = try #require(VolumePath("/"))
        var export = try Export(
            id: 1, name: ExportName("files", of: .export), gateway: gateway.name,
            volume: volume.name, path: root)
        export.smb = true
        try await seedSetting("exports", "gateway/nas", gateway)
        try await seedSetting("exports", "export/files", export)
    }

    private func seedBackups(of volume: Volume) async throws {
        var target = BackupTarget(name: "vault", url: "/disk/vault")
        target.nodes = [Self.usedNode]
        try await seedSetting(BackupTarget.table.name, target.key, target)
        var plan = BackupPlan(volume: volume.id, target: "vault")
        plan.schedule = BackupPlan.Schedule(
            spec: BackupSchedule(every: "1d"), intervalSeconds: 86_400, drillIntervalSeconds: nil,
            sinceSeconds: 0)
        try await seedSetting(BackupPlan.table.name, plan.key, plan)
        for operation in [BackupRun.Operation.backup, .restore] {
            let run = BackupRun(operation, target: "other", volume: volume.id, action: "copy")
            try await seedSetting(BackupRun.table.name, run.key, run)
        }
    }

    private static func tasks(of volume: Volume) throws -> [String: VolumeTask] {
        let now = Date(timeIntervalSince1970: 0)
        var session = GeoSession(user: "root", volume: "far", volumeID: "1", hosts: ["site2"])
        session.state = .started
        var sessions = GeoSessions()
        sessions.all = [session]
        sessions.isSecondary = true
        let daily = SnapSchedule(volume: "gv0", name: "daily", every: "1d", keep: 1)
        var schedules = SnapshotSchedules()
        schedules.all = [try SnapshotSchedule(daily, now: now)]
        return try [
            GeoSessions.kind: sessions.task(for: volume, now: now),
            SnapshotSchedules.kind: schedules.task(for: volume, now: now),
        ]
    }

    private static func record(_ key: String, _ value: some Encodable) throws -> StoreAPI.Operation
    {
        .put(key: key, value: Array(try JSONEncoder().encode(value)))
    }
}
