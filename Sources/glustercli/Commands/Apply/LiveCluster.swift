import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

/// The parts of a running cluster that a cluster file describes.
struct LiveCluster: Sendable {
    /// gd2 creates and tunes this volume itself.
    static let sharedStorage = "gluster_shared_storage"

    var peers: [PeerInfo] = []
    var devices: [DeviceInfo] = []
    var networks: [NetworkInfo] = []
    /// The cluster options that are set.
    var options: [String: String] = [:]
    var groups: [OptionGroupInfo] = []
    var volumes: [VolumeInfo] = []
    /// By volume name. The limits of a stopped volume cannot be read.
    var quota: [String: [DirectoryUsage]] = [:]
    var snapshots: [SnapSchedule] = []
    var targets: [BackupTargetInfo] = []
    var backups: [BackupStatus] = []
    var gateways: [GatewayInfo] = []
    var smbUsers: [SMBUserInfo] = []
    var exports: [ExportInfo] = []
    var users: [UserInfo] = []
    var email: EmailInfo?
    var webhooks: [String] = []
    var repair: RepairConfig?
    /// What could not be read.
    var notes: [String] = []

    /// The volumes that belong in a file. With a claim in it, apply would recreate the volume after
    /// its plugin has deleted it. Only exports and schedules need their volume listed.
    var describedVolumes: [VolumeInfo] {
        var used = Set(exports.map(\.volume))
        used.formUnion(snapshots.map(\.volume))
        used.formUnion(backups.filter { $0.schedule != nil }.compactMap(\.volume))
        return volumes.filter {
            $0.name != Self.sharedStorage && (!$0.hasMark("claim.volume") || used.contains($0.name))
        }
    }

    /// Omits the limits that are the sizes of claims, because apply would undo an expansion.
    func describedLimits(of volume: VolumeInfo) -> [DirectoryUsage]? {
        quota[volume.name]?.filter { (usage: DirectoryUsage) -> Bool in
            if usage.path == "/" { return !volume.hasMark("claim.quota") }
            let isEntry = usage.path.hasPrefix("/claims/") || usage.path.hasPrefix("/snapshots/")
            return !isEntry || !volume.hasMark("claim.pool")
        }
    }

    /// Reads the quota limits only of the volumes in `names`, or of all volumes if it is nil.
    static func read(_ client: APIClient, quotaOf names: Set<String>?) async throws -> LiveCluster {
        var live = LiveCluster()
        live.peers = try await client.peers()
        live.volumes = try await client.volumes()
        live.networks = try await client.get(API.networkList())
        live.groups = try await client.get(API.optionGroupList())
        live.users = try await client.get(API.userList())
        live.webhooks = try await client.get(API.webhookList())
        for option in try await client.get(API.getClusterOptions()) where option.modified {
            live.options[option.name] = option.value
        }
        do {
            live.email = try await client.get(API.emailStatus())
        } catch let error as GD2Error where error.code == .notFound {
            live.email = nil
        }
        try await live.readFeatures(client)
        let limited = live.volumes.filter { $0.hasQuota && names?.contains($0.name) != false }
        for volume in limited where volume.state != .started {
            live.notes.append("cannot read the quota limits of stopped volume \(volume.name)")
        }
        let started: [String] = limited.filter { $0.state == .started }.map(\.name)
        live.quota = try await limits(of: started, client)
        return live
    }

    private mutating func readFeatures(_ client: APIClient) async throws {
        devices = try await feature(API.devicesList(), client) ?? []
        snapshots = try await feature(API.snapshotScheduleList(), client) ?? []
        targets = try await feature(API.backupTargetList(), client) ?? []
        backups = try await feature(API.backupStatusList(), client) ?? []
        gateways = try await feature(API.gatewayList(), client) ?? []
        smbUsers = try await feature(API.smbUserList(), client) ?? []
        exports = try await feature(API.exportList(), client) ?? []
        repair = try await feature(API.repairStatus(), client)?.config
    }

    /// Returns nil if the feature is disabled or needs an upgrade. It then rejects changes too.
    private mutating func feature<Answer: Decodable>(
        _ request: APIRequest<Answer>, _ client: APIClient
    ) async throws -> Answer? {
        do {
            let answer: Answer = try await client.get(request)
            return answer
        } catch let error as GD2Error where error.code == .notFound || error.code == .conflict {
            notes.append("cannot read \(request.path): \(error.message)")
            return nil
        }
    }

    private static func limits(of names: [String], _ client: APIClient) async throws
        -> [String: [DirectoryUsage]]
    {
        try await withThrowingTaskGroup(of: (String, [DirectoryUsage]).self) { group in
            var all: [String: [DirectoryUsage]] = [:]
            for (index, name) in names.enumerated() {
                if index >= ApplyLimits.readsAtOnce, let found = try await group.next() {
                    all[found.0] = found.1
                }
                group.addTask { (name, try await client.get(API.quotaList(name))) }
            }
            while let found = try await group.next() { all[found.0] = found.1 }
            return all
        }
    }
}

/// The names of volumes that are missing from the store, but whose files are still on the nodes.
struct FormerVolumes {
    /// Volumes that are newer than a restored store.
    var detached: Set<String> = []
    var inTrash: Set<String> = []

    static func read(_ client: APIClient) async throws -> FormerVolumes {
        var former = FormerVolumes()
        let findings = try await client.get(API.doctor().query("findings-only", "true")).findings
        former.detached = Set(findings.filter { $0.code == "STORE_BEHIND" }.compactMap(\.name))
        do {
            let bricks = try await client.get(API.trashList()).bricks
            former.inTrash = Set(bricks.filter(\.volumeDeleted).map(\.volume))
        } catch let error as GD2Error where error.code == .notFound || error.code == .conflict {
            // Without the devices feature, there is no trash.
        }
        return former
    }
}

extension VolumeInfo {
    /// Enabling quota turns this option on, and it cannot be set earlier.
    static let quotaStatfsKey = "features.quota-deem-statfs"

    var hasQuota: Bool { options["features.quota"] == "on" }
    /// Whether a plugin needs quota for its claims.
    var hasClaimQuota: Bool { hasMark("claim.pool") || hasMark("claim.quota") }

    /// A plugin's mark holds a name of the volume, which a clone never had (ClaimDependents.swift).
    fileprivate func hasMark(_ key: String) -> Bool {
        guard let mark = metadata[key] else { return false }
        return mark == name || formerNames?.contains(mark) == true
    }

    /// The bricks in order, without a thin arbiter.
    var listedBricks: [BrickInfo] { subvols.flatMap(\.bricks).filter { $0.type != .thinArbiter } }
}

extension PeerInfo {
    /// The peer's addresses without their ports.
    var addressHosts: [String] { peerAddresses.map { PeerInfo.withoutPort($0) } }

    static func withoutPort(_ address: String) -> String {
        if address.hasPrefix("[") { return String(address.dropFirst().prefix { $0 != "]" }) }
        let parts = address.split(separator: ":", omittingEmptySubsequences: false)
        return parts.count == 2 ? String(parts[0]) : address
    }
}

/// A webhook's URL in the form that gd2-rest stores.
struct WebhookURL: Hashable {
    let origin: String
    /// Includes the query. Chat services put their secret here, so it is never printed.
    let path: String

    init(_ url: String) {
        let start = url.firstRange(of: "://")?.upperBound ?? url.startIndex
        let rest = url[start...].drop { !"/?#".contains($0) }
        origin = url.dropLast(rest.count).lowercased()
        path = rest.isEmpty ? "/" : String(rest)
    }
}
