import Feature
import FeatureControl
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import VolumeOptions

/// Changes to cluster options. The shared storage option is not stored; setting it creates or
/// deletes a volume.
extension OptionRoutes {
    func planCluster(setting spec: [String: String]) async throws -> DryRunInfo {
        let state = try await options.cluster.fresh()
        var plan = try options.planSetCluster(spec, state.shownClusterOptions)
        guard let change = try sharedStorage(in: spec) else { return plan }
        plan.changes += try await change.plan()
        if !change.isEnabling, let volume = state.volume(named: SharedStorage.volumeName),
            volume.isSharedStorage
        {
            return try await plan.appending(admissions.core.effects(of: .volume(volume, .delete)))
        }
        return plan
    }

    /// Returns all cluster options that are now set.
    func changeCluster(setting spec: [String: String], _ call: APICall) async throws
        -> [String: String]
    {
        _ = try await options.cluster.fresh()
        let change = try sharedStorage(in: spec)
        if let change {
            let keys = try await options.cluster.mirror.identity(of: options.store).keys
            try await call.change.checkConditions(keys, options.store)
            try await change.apply(for: RouteCall(caller: call.caller.description, parameters: [:]))
        }
        let stored: [String: String]
        if change?.isEnabling == true {
            stored = try await options.resetCluster([SharedStorage.optionKey], call.change)
        } else {
            stored = try await options.setCluster(spec, call.change)
        }
        return options.cluster.reader.current.showing(stored)
    }

    /// Throws if `names` includes shared storage while it is enabled. A reset of all options leaves
    /// shared storage as it is.
    func checkCluster(resetting names: [String]?) async throws {
        let key = SharedStorage.optionKey
        guard try await options.cluster.fresh().shownClusterOptions[key] == "enable",
            (names ?? []).contains(where: { (try? options.table.key(for: $0)) == key })
        else { return }
        throw GD2Error(
            .conflict,
            "cannot reset \(key) while shared storage is enabled; "
                + "to turn off shared storage and delete volume \(SharedStorage.volumeName), "
                + "set the option to \"disable\"")
    }

    private func sharedStorage(in spec: [String: String]) throws -> SharedStorageChange? {
        try SharedStorageChange(options.settingCluster(spec)([:]), admissions.core)
    }
}
