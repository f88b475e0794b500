import GlusterModel
import RESTAPI
import VolumeOptions

/// Dry runs, which fully validate a change against the current state and describe its effect. They
/// write nothing and take no lock.
extension OptionChanges {
    func planSet(_ changes: [String: String], of volume: Volume) async throws -> DryRunInfo {
        try await plan(volume, setting(changes, of: volume))
    }

    func planReset(
        _ names: [String]?, of volume: Volume, force: Bool
    ) async throws -> DryRunInfo {
        try await plan(volume, resetting(names, of: volume, force: force))
    }

    private func plan(
        _ volume: Volume, _ change: (Volume) throws -> Altered
    ) async throws -> DryRunInfo {
        let new = try change(volume).options
        if let held = try await ObjectLock.holder(of: "volume/\(volume.name)", store: store) {
            throw held
        }
        var info = difference(volume.options, new, of: "volume \(volume.name)")
        let keys = Set(new.keys).union(volume.options.keys).filter { new[$0] != volume.options[$0] }
        let waiting = restarting(keys, of: volume, to: new)
        if !waiting.isEmpty {
            info.notes.append(
                "\(waiting.joined(separator: ", ")) would take effect when the bricks are restarted"
            )
        }
        let (before, after) = (volume.accessRules, AccessRules(new))
        if !after.widerKeys(than: before).isEmpty {
            info.notes.append(
                "volume \(volume.name) and its snapshots may admit clients or users that they "
                    + "now reject")
        }
        if before.widerKeys(than: after).contains(where: { $0.hasPrefix("auth.") }) {
            info.notes.append(
                "mounted clients that are no longer allowed would be disconnected; see "
                    + "glustercli volume status \(volume.name) clients")
        }
        return info
    }

    func planSetCluster(_ changes: [String: String], _ options: [String: String]) throws
        -> DryRunInfo
    {
        try difference(options, settingCluster(changes)(options), of: "the cluster")
    }

    func planResetCluster(_ names: [String]?, _ options: [String: String]) throws -> DryRunInfo {
        try difference(options, resettingCluster(names)(options), of: "the cluster")
    }

    private func difference(
        _ old: [String: String], _ new: [String: String], of owner: String
    ) -> DryRunInfo {
        let keys = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }.sorted()
        return DryRunInfo(
            changes: keys.map { key in
                let standard = table.defaultValue(key) ?? ""
                let before = old[key] ?? "\(standard) (the default)"
                let after = new[key] ?? "\(standard) (the default)"
                return PendingChange(
                    new[key] == nil ? .reset : .set, "option/\(key)",
                    "\(key) of \(owner) would change from \(before) to \(after)",
                    from: old[key] ?? standard, to: new[key] ?? standard)
            })
    }
}

extension OptionGroups {
    func planCreate(_ info: OptionGroupInfo) throws -> DryRunInfo {
        let new = try creatable(info)
        guard try group(named: info.name) == nil else { throw exists(info.name) }
        let count = new.options.count == 1 ? "1 option" : "\(new.options.count) options"
        return DryRunInfo(changes: [
            PendingChange(
                .create, "group/\(new.name)",
                "option group \(new.name) would be created with \(count)")
        ])
    }

    func planDelete(_ name: String) throws -> DryRunInfo {
        let group = try deletable(name)
        return DryRunInfo(changes: [
            PendingChange(
                .delete, "group/\(group.name)",
                "option group \(group.name) would be deleted; "
                    + "options already set on volumes would not change")
        ])
    }
}
