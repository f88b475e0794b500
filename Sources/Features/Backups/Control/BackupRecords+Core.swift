import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreSchema

/// The feature's records, without the results of finished runs.
struct BackupRecords: Sendable {
    var targets: [String: BackupTarget]
    var plans: [String: BackupPlan]
    var runs: [String: BackupRun]
    /// Results to add, or nil to remove one.
    var results: [String: FinishedBackupRun?] = [:]

    /// Applies `change` to the current records under the feature's lock, and stores the difference
    /// atomically.
    @discardableResult static func update<Value: Sendable>(
        _ core: any VolumeCore, _ change: (inout BackupRecords) async throws -> Value
    ) async throws(GD2Error) -> Value {
        try await core.exclusively(Feature.backups.name) {
            let old = try await BackupRecords(core)
            var new = old
            let value = try await change(&new)
            var changes: [String: String?] = [:]
            try add(new.targets, old.targets, to: &changes)
            try add(new.plans, old.plans, to: &changes)
            try add(new.runs, old.runs, to: &changes)
            for (key, result) in new.results { try add(result, at: key, to: &changes) }
            if !changes.isEmpty { try await core.setSettings(changes, Feature.backups.name) }
            return value
        }
    }

    private static func add<Record: BackupRecord>(
        _ new: [String: Record], _ old: [String: Record], to changes: inout [String: String?]
    ) throws {
        try Record.table.add(new, over: old, prefix: "\(Record.kind)/", to: &changes)
    }

    private static func add<Record: BackupRecord>(
        _ record: Record?, at key: String, to changes: inout [String: String?]
    ) throws {
        let text = try Record.table.encode(record, at: key)
        changes["\(Record.kind)/\(key)"] = .some(text)
    }
}

extension BackupRecords {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        self.init(
            targets: try await BackupTarget.all(core), plans: try await BackupPlan.all(core),
            runs: try await BackupRun.all(core))
    }

    func target(_ name: String) throws(GD2Error) -> BackupTarget {
        guard let target = targets[name.lowercased()] else {
            throw GD2Error(
                .notFound,
                "backup target \(String(name.prefix(80)).debugDescription) does not exist; see "
                    + "glustercli backup target list")
        }
        return target
    }

    /// Without a name, returns the only target that the volume uses, or else the only one there is.
    /// The store's secrets never go to a target by default.
    func target(_ name: String?, for volume: Volume?) throws(GD2Error) -> BackupTarget {
        if let name { return try target(name) }
        let used = plans.values.filter { $0.volume == volume?.id }.map(\.target)
        let names = (used.isEmpty ? Array(targets.keys) : used).sorted()
        guard !names.isEmpty else {
            throw GD2Error(
                .conflict,
                "no backup target is configured; add one with glustercli backup target create")
        }
        guard names.count == 1, volume != nil || !used.isEmpty else {
            throw GD2Error(
                .invalid,
                "specify a backup target with --target; choose from: "
                    + names.joined(separator: ", "))
        }
        return try target(names[0])
    }

    /// The plan of a volume, or of the store. It is empty until it is assigned.
    subscript(volume: VolumeID?, target: String) -> BackupPlan {
        get {
            let plan = BackupPlan(volume: volume, target: target)
            return plans[plan.key] ?? plan
        }
        set { plans[newValue.key] = newValue }
    }

    /// What a prune may delete. After a failed drill, the newest backup is not known to be good.
    func policies(of target: String) -> [BackupSpec.Policy] {
        plans.values.filter { $0.target == target && $0.drillFailure == nil }.compactMap { plan in
            guard targets[target]?.damage == nil else { return nil }
            // Doubtful backups expire even if none was ever complete.
            guard plan.good != nil || plan.baseline != nil, let keep = plan.schedule?.spec.keep
            else { return nil }
            let good = plan.good ?? GoodBackup(run: "", origin: plan.origin, seconds: 0)
            var policy = BackupSpec.Policy(good, keep: keep)
            policy.confirmedSeconds = plan.schedule?.confirmedSeconds ?? 0
            policy.confirmedDropSeconds = plan.confirmedDropSeconds
            return policy
        }
    }

    /// Omits deleted volumes, whose plans remain until the scheduler's next pass.
    func policies(of target: String, _ core: any VolumeCore) async throws(GD2Error) -> [BackupSpec
        .Policy]
    {
        let existing = Set(try await existingPlans(core).map(\.0.key))
        var records = self
        // An older worker would ignore a sharp drop, and delete the largest doubtful backup.
        let isUpgraded = try await BackupRoutes.isAvailable(core, gate: .dependents)
        records.plans = plans.filter { key, plan in
            let isPlain = plan.dropSeconds == nil && plan.backupFailure?.isDoubtful != true
            return existing.contains(key) && (isUpgraded || isPlain)
        }
        return records.policies(of: target)
    }
}

extension Optional where Wrapped == Volume {
    /// `volume gv0`, or `the store`.
    var backupSubject: String { map { "volume \($0.name)" } ?? "the store" }

    var pausesBackups: Bool { map { $0.head.state != .started } ?? false }
}

extension Int64 {
    static var unixSeconds: Int64 { Int64(Date.now.timeIntervalSince1970) }

    /// This Unix time in RFC 3339.
    var utcText: String { Date(timeIntervalSince1970: Double(self)).formatted(.iso8601) }
}
