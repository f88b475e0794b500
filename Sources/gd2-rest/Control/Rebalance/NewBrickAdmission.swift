import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Keeps a migration and the first heal of a brick from overlapping.
///
/// A migration locks directories. In a locked directory, AFR reports a file as missing unless a
/// quorum of bricks has it (afr-common.c, `in_flight_create` in `afr_lookup_done`). With one brick
/// new and another down, a client then creates the file a second time, which is a split brain.
struct NewBrickAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        switch change {
        case .moreCopies(let volume): try await Self.requireNoMigration(in: volume, core)
        case .brickRemoval(let removal)
        where [.replacement, .resetStart, .resetCommit].contains(removal.kind)
            && removal.volume.topology.layout != .distribute:
            try await Self.requireNoMigration(in: removal.volume, core)
        default: break
        }
        return []
    }

    static func requireNoNewBrick(in volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
    {
        guard volume.topology.layout != .distribute else { return }
        var survey = CopySurvey(of: volume.topology.subvolumes.map(Array.init), in: volume)
        await survey.run(core) { $0.unfilled.isEmpty }
        guard let brick = survey.unfilled.first else { return }
        throw GD2Error(
            .conflict,
            "cannot migrate files of volume \(volume.name): new brick \(core.name(of: brick)) is "
                + "still healing; wait for the heal to finish (glustercli wait volume "
                + "\(volume.name) --for healed)"
        )
    }

    /// An unreachable node does not count. Otherwise a rebalance that ended long ago would block
    /// the replacement of that node's bricks.
    private static func requireNoMigration(in volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard volume.head.state == .started, let task = volume.head.tasks?[RebalanceDaemon.kind],
            !task.isStopped,
            await RebalanceRoutes.status(of: volume, task, core).nodes.contains(where: {
                [RebalanceStatus.running, RebalanceStatus.failed].contains($0.status)
            })
        else { return }
        let leaving = volume.topology.bricks.filter { volume.leaving.contains($0.index) }
            .map { core.name(of: $0) + " " }.joined()
        let command = leaving.isEmpty ? "rebalance" : "remove-brick"
        throw GD2Error(
            .conflict,
            "cannot change the bricks of volume \(volume.name): files are being migrated; wait "
                + "for the migration to finish, or stop it (glustercli volume \(command) "
                + "\(volume.name) \(leaving)stop)")
    }
}
