import Formats
import GlusterModel
import Networks

/// The rules that involve several values of a file.
struct FileChecks {
    private let file: ClusterFile
    private let root: YAMLNode
    private let problems: Problems
    /// The names in each section that other sections refer to.
    private let names: [String: Set<String>]

    init(file: ClusterFile, root: YAMLNode, problems: Problems) {
        var names: [String: Set<String>] = [:]
        names["nodes"] = Set(file.nodes.map { $0.name })
        names["volumes"] = Set(file.volumes.map { $0.name })
        names["gateways"] = Set(file.gateways.map { $0.name })
        names["backup-targets"] = Set(file.backupTargets.map { $0.name })
        names["smb-users"] = Set(file.smbUsers.map { $0.name })
        self.file = file
        self.root = root
        self.problems = problems
        self.names = names
    }

    func run() {
        checkDuplicates()
        for target in file.backupTargets {
            refer(target.nodes ?? [], to: "nodes", ["backup-targets", target.name, "nodes"])
        }
        checkBackups(file.storeBackups, ["store-backups"])
        for volume in file.volumes {
            checkLayout(volume, ["volumes", volume.name])
            checkBricks(volume, ["volumes", volume.name])
            checkSettings(volume, ["volumes", volume.name])
        }
        for gateway in file.gateways {
            let keys = ["gateways", gateway.name, "nodes"]
            refer(gateway.nodes ?? [], to: "nodes", keys)
            if (gateway.nodes?.count ?? file.nodes.count) > 8 {
                report("a gateway has at most 8 nodes; list up to 8", keys)
            }
        }
        for export in file.exports { checkExport(export, ["exports", export.name]) }
        if let email = file.notifications.email {
            let keys = ["notifications", "email"]
            if email.user == nil {
                reject(["password-file": email.passwordFile != nil], "requires user", keys)
            }
            if email.tls == false { reject(["user": email.user != nil], "requires TLS", keys) }
        }
    }

    private func checkDuplicates() {
        var owners: [String: String] = [:]
        func claim(_ value: String, _ keys: [String]) {
            guard let first = owners.updateValue(keys[1], forKey: "\(keys[0]) \(value)") else {
                return
            }
            report("\(value) is already used by \(first)", keys)
        }
        for node in file.nodes {
            let all: [String] = ([node.name] + node.addresses).map { $0.lowercased() }
            for address in Set(all).sorted() { claim(address, ["nodes", node.name]) }
        }
        for volume in file.volumes {
            for brick in volume.bricks { claim(brick, ["volumes", volume.name, "bricks"]) }
            for snapshot in volume.snapshots {
                claim(
                    "the schedule name \(snapshot.name)",
                    ["volumes", volume.name, "snapshots", snapshot.name])
            }
        }
        for gateway in file.gateways {
            let host = String(gateway.address.prefix { $0 != "/" })
            claim(IPAddress(host)?.description ?? host, ["gateways", gateway.name, "address"])
        }
        for user in file.smbUsers {
            if let uid = user.uid { claim("\(uid)", ["smb-users", user.name, "uid"]) }
        }
        for export in file.exports {
            claim("the name \(export.name.lowercased())", ["exports", export.name])
        }
    }

    private func checkLayout(_ volume: ClusterFile.Volume, _ keys: [String]) {
        if let bricks = volume.disperse {
            reject(["replica": volume.replica != nil], "conflicts with disperse", keys)
            if let redundancy = volume.redundancy,
                let advice = SubvolumeLayout.advice(onDisperse: bricks, redundancy: redundancy)
            {
                report(advice, keys + ["redundancy"])
            }
        } else {
            reject(["redundancy": volume.redundancy != nil], "requires disperse", keys)
        }
        let (hasArbiter, hasThinArbiter) = (volume.arbiter == 1, volume.thinArbiter != nil)
        if volume.replica != 2 {
            reject(
                ["arbiter": hasArbiter, "thin-arbiter": hasThinArbiter], "requires replica: 2", keys
            )
        } else if hasArbiter {
            reject(["thin-arbiter": hasThinArbiter], "conflicts with arbiter", keys)
        }
    }

    private func checkBricks(_ volume: ClusterFile.Volume, _ keys: [String]) {
        guard !volume.bricks.isEmpty else {
            if volume.sizeBytes == nil { report("set size, such as 100G, or list bricks", keys) }
            reject(["allow-root-dir": volume.allowRootDir == true], "requires bricks", keys)
            refer(volume.nodes ?? [], to: "nodes", keys + ["nodes"])
            return
        }
        let conflict = "conflicts with bricks"
        reject(
            ["size": volume.sizeBytes != nil, "distribute": volume.distribute != nil], conflict,
            keys)
        reject(["tags": volume.tags != nil, "nodes": volume.nodes != nil], conflict, keys)
        reject(["snapshot-reserve-factor": volume.snapshotReserveFactor != nil], conflict, keys)
        for brick in volume.bricks {
            let host: Substring = brick.prefix { $0 != "/" }.dropLast()
            let name: String = String(host).filter { $0 != "[" && $0 != "]" }
            refer([name], to: "nodes", keys + ["bricks"])
        }
        guard let width = volume.disperse ?? volume.replica else {
            report("set replica or disperse; replica: 1 keeps only one copy of each file", keys)
            return
        }
        let (count, size) = (volume.bricks.count, width + (volume.arbiter ?? 0))
        guard !count.isMultiple(of: size) else { return }
        let advice = SubvolumeLayout.advice(onBricks: count, setsOf: size)
        report("expected a multiple of \(size) bricks, got \(count); \(advice)", keys + ["bricks"])
    }

    private func checkSettings(_ volume: ClusterFile.Volume, _ keys: [String]) {
        if volume.options[AccessRules.allowKey] != nil {
            report(
                "use the volume's key \"clients\" instead",
                keys + ["options", AccessRules.allowKey])
        }
        for quota in volume.quota where quota.sizeBytes == nil && quota.objects == nil {
            report("set size, files or both", keys + ["quota", quota.path])
        }
        for snapshot in volume.snapshots {
            checkTime(snapshot.at, every: snapshot.every, keys + ["snapshots", snapshot.name])
        }
        checkBackups(volume.backups, keys + ["backups"])
    }

    private func checkBackups(_ backups: [ClusterFile.Backup], _ keys: [String]) {
        for backup in backups {
            refer([backup.target], to: "backup-targets", keys + [backup.target])
            checkTime(backup.at, every: backup.every, keys + [backup.target])
        }
    }

    private func checkTime(_ time: String?, every: String, _ keys: [String]) {
        guard (try? Recurrence(every: every, at: time)) == nil else { return }
        report(
            "expected the day's first run, which is less than \(every) after 00:00", keys + ["at"])
    }

    private func checkExport(_ export: ClusterFile.Export, _ keys: [String]) {
        refer([export.volume], to: "volumes", keys + ["volume"])
        refer([export.gateway], to: "gateways", keys + ["gateway"])
        let users: [String] = export.users ?? []
        refer(users, to: "smb-users", keys + ["users"])
        if !export.nfs, !export.smb { report("set nfs: true, smb: true or both", keys) }
        if !export.nfs {
            reject(["root-squash": export.rootSquash == true], "requires nfs: true", keys)
            reject(["reserved-port": export.reservedPort == true], "requires nfs: true", keys)
        }
        if !export.smb {
            reject(
                ["guest": export.guest == true, "users": !users.isEmpty], "requires smb: true", keys
            )
            reject(
                ["previous-versions": export.previousVersions == true], "requires smb: true", keys)
        }
        if export.guest == true { reject(["users": !users.isEmpty], "conflicts with guest", keys) }
    }

    /// If the file has no such section, the names refer to objects that the cluster already has.
    private func refer(_ references: [String], to section: String, _ keys: [String]) {
        guard let known = names[section], !known.isEmpty else { return }
        for name in references where !known.contains(name) {
            report(
                "\(name.quoted) is not in \(section); \(name.suggestion(among: known.sorted()))",
                keys)
        }
    }

    /// Reports each key whose value in `candidates` is true.
    private func reject(
        _ candidates: KeyValuePairs<String, Bool>, _ reason: String, _ keys: [String]
    ) {
        for (key, isSet) in candidates where isSet { report("this key \(reason)", keys + [key]) }
    }

    private func report(_ message: @autoclosure () -> String, _ keys: [String]) {
        problems.add(Problem(line: root.nearestLine(to: keys), keys: keys, message: message()))
    }
}
