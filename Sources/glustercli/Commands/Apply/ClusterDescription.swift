import ClusterFormat
import FeatureAPI
import GlusterModel
import RESTAPI
import VolumeOptions

/// The cluster file of a running cluster, without secrets.
struct ClusterDescription {
    /// Options that only a command sets, or that have their own key in the file.
    private static let managed: Set<String> = [
        "auth.allow", "features.quota", "features.inode-quota", "features.bitrot", "features.scrub",
        "ganesha.enable", "cluster.enable-shared-storage", "cluster.op-version",
        "cluster.max-op-version",
    ]

    private(set) var file = ClusterFile()
    /// What the file omits.
    private(set) var notes: [String]
    private let live: LiveCluster
    /// By peer ID.
    private let names: [String: String]

    init(_ live: LiveCluster) {
        self.live = live
        notes = live.notes
        names = Dictionary(live.peers.map { ($0.id, $0.name) }) { first, _ in first }
        for peer in live.peers.sorted(by: { $0.name < $1.name }) { addNode(peer) }
        file.options = options(live.options, of: "the cluster")
        file.storeBackups = backups(of: nil)
        for info in live.describedVolumes { addVolume(info) }
        addSettings()
        addExports()
        addNotifications()
    }

    private mutating func addNode(_ peer: PeerInfo) {
        var node = ClusterFile.Node(name: peer.name)
        node.addresses = peer.addressHosts
        node.zone = peer.zone == peer.id ? nil : peer.zone
        for info in live.devices where info.peerID == peer.id {
            var device = ClusterFile.Device(path: info.device)
            device.provisioner = info.provisioner
            device.tags = info.tags.isEmpty ? nil : info.tags
            device.overcommit = info.overcommit == 1 ? nil : info.overcommit
            node.devices.append(device)
        }
        file.nodes.append(node)
    }

    private mutating func addVolume(_ info: VolumeInfo) {
        var volume = layout(of: info)
        if info.state != .started { volume.started = false }
        switch info.options["auth.allow"] ?? "*" {
        case "*": volume.clients = .all
        case "none": volume.clients = .only([])
        case let list: volume.clients = .only(ApplyPlanner.clients(in: list))
        }
        var kind = SubvolumeLayout.distribute
        if info.replicaCount > 1 { kind = .replicate(copies: info.replicaCount, arbiter: false) }
        if let count = volume.disperse, let redundancy = volume.redundancy {
            kind = .disperse(bricks: count, redundancy: redundancy)
        }
        var initial = CreateOptions.options(for: kind)
        initial[VolumeInfo.quotaStatfsKey] = "on"
        let changed: [String: String] = info.options.filter { initial[$0.key] != $0.value }
        volume.options = options(changed, of: "volume \(info.name)")
        volume.quota = (live.describedLimits(of: info) ?? []).map { Self.quota($0) }
        for schedule in live.snapshots where schedule.volume == info.name {
            var snapshot = ClusterFile.Snapshot(name: schedule.name)
            (snapshot.every, snapshot.keep) = (schedule.every, schedule.keep)
            snapshot.at = schedule.at == "00:00" ? nil : schedule.at
            snapshot.timeZone = schedule.timeZone
            volume.snapshots.append(snapshot)
        }
        volume.backups = backups(of: info.name)
        file.volumes.append(volume)
    }

    private func layout(of info: VolumeInfo) -> ClusterFile.Volume {
        var volume = ClusterFile.Volume(name: info.name)
        if let capacity = info.capacity, capacity > 0, info.thinArbiter == nil {
            volume.sizeBytes = capacity
            volume.distribute = info.distributeCount > 1 ? info.distributeCount : nil
        } else {
            volume.bricks = info.listedBricks.map { place($0.peerID, $0.host, $0.path) }
            volume.thinArbiter = info.thinArbiter.map { place($0.peerID, $0.host, $0.path) }
        }
        volume.replica = info.disperseCount == nil ? info.replicaCount : nil
        volume.arbiter = info.arbiterCount
        (volume.disperse, volume.redundancy) = (info.disperseCount, info.disperseRedundancyCount)
        return volume
    }

    private func place(_ peerID: String?, _ host: String, _ path: String) -> String {
        let name: String = names[peerID ?? ""] ?? host
        return name.contains(":") ? "[\(name)]:\(path)" : "\(name):\(path)"
    }

    private static func quota(_ usage: DirectoryUsage) -> ClusterFile.Quota {
        var quota = ClusterFile.Quota(path: usage.path)
        quota.sizeBytes = usage.sizeLimit.map { UInt64(clamping: $0.limit) }
        quota.objects = usage.objectLimit.map { Int($0.limit) }
        // The file has one soft limit for both kinds.
        let limits: [LimitState] = [usage.sizeLimit, usage.objectLimit].compactMap { $0 }
        if Set(limits.map(\.softPercent)).count == 1, !limits.allSatisfy({ $0.isDefaultPercent }) {
            quota.softPercent = limits.first?.softPercent
        }
        return quota
    }

    private mutating func options(_ all: [String: String], of owner: String) -> [String: String] {
        var shown: [String: String] = all.filter { !Self.managed.contains($0.key) }
        for (key, value) in shown.sorted(by: { $0.key < $1.key })
        where Redaction.value(value, named: key) != value {
            shown[key] = nil
            notes.append("option \(key) of \(owner) is omitted, because it can be a secret")
        }
        return shown
    }

    private func backups(of volume: String?) -> [ClusterFile.Backup] {
        var all: [ClusterFile.Backup] = []
        for status in live.backups where status.volume == volume {
            guard let schedule = status.schedule else { continue }
            var backup = ClusterFile.Backup(target: status.target)
            (backup.every, backup.at) = (schedule.every, schedule.at)
            (backup.timeZone, backup.limitBytes) = (schedule.timeZone, schedule.limit)
            backup.drillEvery = schedule.drillEvery
            if let old = schedule.keep {
                var keep = ClusterFile.Retention()
                (keep.last, keep.hourly, keep.daily) = (old.last, old.hourly, old.daily)
                (keep.weekly, keep.monthly, keep.yearly) = (old.weekly, old.monthly, old.yearly)
                backup.keep = keep
            }
            all.append(backup)
        }
        return all
    }

    private mutating func addSettings() {
        for info in live.networks {
            var network = ClusterFile.Network(name: info.name)
            (network.subnets, network.hostname) = (info.subnets, info.hostname)
            network.clients = info.clients.isEmpty ? nil : info.clients
            network.tls = info.tls
            file.networks.append(network)
        }
        for info in live.targets {
            var target = ClusterFile.BackupTarget(name: info.name)
            (target.url, target.nodes) = (info.url, known(info.nodes))
            file.backupTargets.append(target)
        }
        for info in live.users {
            var user = ClusterFile.User(name: info.name)
            (user.role, user.volumes) = (info.role, info.volumes)
            file.users.append(user)
        }
        guard let config = live.repair else { return }
        var repair = ClusterFile.Repair()
        repair.afterSeconds = config.afterSeconds
        repair.atOnce = config.atOnce
        file.repair = repair
    }

    private mutating func addExports() {
        for info in live.gateways {
            var gateway = ClusterFile.Gateway(name: info.name)
            (gateway.address, gateway.nodes) = (info.address, known(info.nodes.map(\.name)))
            file.gateways.append(gateway)
        }
        for info in live.smbUsers {
            var user = ClusterFile.SMBUser(name: info.name)
            user.uid = info.uid
            user.gid = info.gid
            user.groups = info.groups
            file.smbUsers.append(user)
        }
        for info in live.exports {
            var export = ClusterFile.Export(name: info.name)
            (export.volume, export.path, export.gateway) = (info.volume, info.path, info.gateway)
            (export.nfs, export.smb) = (info.nfs, info.smb)
            let clients: [String] = info.options.clients ?? []
            export.clients = clients.isEmpty ? .all : .only(clients)
            if info.options.users?.isEmpty == false { export.users = info.options.users }
            if info.options.readOnly == true { export.readOnly = true }
            if info.options.rootSquash == true { export.rootSquash = true }
            if info.options.guest == true { export.guest = true }
            if info.options.previousVersions == true { export.previousVersions = true }
            if info.nfs, info.options.reservedPort == false { export.reservedPort = false }
            file.exports.append(export)
        }
    }

    private mutating func addNotifications() {
        for text in live.webhooks {
            let url = WebhookURL(text)
            if url.path == "/" {
                file.notifications.webhooks.append(ClusterFile.Webhook(url: text))
            } else {
                notes.append(
                    "a webhook at \(url.origin) is omitted, because its path can be a secret")
            }
        }
        guard let info = live.email else { return }
        var email = ClusterFile.Email()
        (email.server, email.from, email.to) = (info.server, info.from, info.to)
        email.user = info.user
        email.tls = info.tls ? nil : false
        email.delaySeconds = info.delaySeconds
        file.notifications.email = email
    }

    /// Returns nil if the list is empty or has a removed node, which the file cannot name.
    private func known(_ nodes: [String]) -> [String]? {
        !nodes.isEmpty && Set(nodes).isSubset(of: names.values) ? nodes : nil
    }
}
