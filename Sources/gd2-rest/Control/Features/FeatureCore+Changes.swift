import Feature
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The types that make changes, shared by core routes and feature routes.
extension FeatureCore {
    var admissions: Admissions { Admissions(core: unrestricted) }
    var spaces: VolumeSpaces { VolumeSpaces(core: unrestricted) }
    var creation: VolumeCreation { VolumeCreation(core: unrestricted) }
    var topology: TopologyChanges { TopologyChanges(core: unrestricted) }
    var states: VolumeStates { VolumeStates(cluster: cluster, jobs: transactions.jobs) }

    func start(_ name: String, force: Bool, _ changeRequest: ChangeRequest) async throws
        -> ChangedVolume
    {
        let volume = try cluster.volume(name, in: await cluster.fresh())
        let hasAddedSets = try await BuiltInControl.prepareStart(of: volume, self)
        let started = try await states.start(name, force: force, changeRequest)
        if hasAddedSets, !changeRequest.isAsync {
            await BuiltInControl.prepareAddedSets(of: started.volume, self)
        }
        return started
    }

    var deletion: VolumeDeletion { VolumeDeletion(core: self) }

    var peerChanges: PeerChanges {
        PeerChanges(
            cluster: cluster, runner: transactions.runner, nodes: nodes, admissions: admissions)
    }

    func stop(_ name: String, _ changeRequest: ChangeRequest) async throws -> ChangedVolume {
        let plan = try await effectsOfStop(name)
        return try await states.stop(name, events: plan.lossEvents, changeRequest)
    }

    func planStop(_ name: String) async throws -> DryRunInfo {
        let plan = try await effectsOfStop(name)
        return try await states.planStop(name).appending(plan)
    }

    private func effectsOfStop(_ name: String) async throws -> DryRunInfo {
        let volume = try cluster.volume(name, in: await cluster.fresh())
        // The stop itself refuses a volume that is not started.
        guard volume.head.state == .started else { return DryRunInfo(changes: []) }
        return try await effects(of: .volume(volume, .stop))
    }

    func workflow(_ operation: String) -> Workflow? {
        features.flatMap(\.workflows).first { $0.operation == operation }
    }

    /// False in tests and in gd2-other-build, which load no optional features.
    func isLoaded(_ feature: String) -> Bool { features.contains { $0.feature.name == feature } }

    /// Uses the mirror, so a gate that has just opened may still appear closed.
    func isOpen(_ gate: FeatureGate) -> Bool {
        let view = cluster.mirror.view
        guard let keys = view.identity?.keys else { return false }
        return cluster.gates.isOpen(gate, at: view.values[keys.schemaVersion])
    }

    /// The checks of a change must see all volumes, regardless of the caller's role.
    private var unrestricted: FeatureCore {
        var core = limited(to: .everything)
        core.callTimeout = Limits.callTimeout
        return core
    }
}
