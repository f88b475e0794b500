import Feature
import GlusterModel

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

    var deletion: VolumeDeletion {
        VolumeDeletion(transactions: transactions, admissions: admissions)
    }

    var peerChanges: PeerChanges {
        PeerChanges(
            cluster: cluster, runner: transactions.runner, nodes: nodes, admissions: admissions)
    }

    /// Throws if a feature needs the volume to keep running. The stop reports all other errors.
    func reviewStop(_ name: String) async throws {
        guard let volume = try? cluster.volume(name, in: cluster.current()),
            volume.head.state == .started
        else { return }
        try await admissions.review(.stop(volume))
    }

    func workflow(_ operation: String) -> Workflow? {
        features.flatMap(\.workflows).first { $0.operation == operation }
    }

    /// False in tests and in gd2-other-build, which load no optional features.
    func isLoaded(_ feature: String) -> Bool { features.contains { $0.feature.name == feature } }

    /// The checks of a change must see all volumes, regardless of the caller's role.
    private var unrestricted: FeatureCore {
        var core = limited(to: .everything)
        core.callTimeout = Limits.callTimeout
        return core
    }
}
