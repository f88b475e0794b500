package import CLIClient
package import GD2Error
import GlusterModel
package import RESTAPI

/// The jobs that start, stop and delete a volume.
package enum VolumeOperations {
    package static func start(_ name: String, force: Bool) throws -> ChangeOperation<VolumeInfo> {
        ChangeOperation(try API.volumeStart(name, body: VolumeStartReq(forceStartBricks: force)))
    }

    package static func stop(_ name: String, force: Bool) throws -> ChangeOperation<VolumeInfo> {
        ChangeOperation(
            try API.volumeStop(name, body: VolumeStopReq(force: force)),
            confirmingPlan: "Stop volume \(name)? This disconnects its clients.")
    }

    package static func delete(_ name: String) throws -> ChangeOperation<Void> {
        let request = try API.volumeDelete(name)
        return ChangeOperation(request) { common in
            let volume = try await common.volumeForPrompt(name)
            let fate =
                volume?.capacity != nil
                ? "Its bricks will be moved to gd2's brick trash and later deleted "
                    + "with all their files (see glustercli trash --help)."
                : "The files on its bricks will be kept."
            try await common.confirm("Delete volume \(name)? \(fate)", withPlanOf: request)
        }
    }

    /// Returns whether the remaining arguments are `force`. Throws on anything else.
    package static func force(_ arguments: [String]) throws(GD2Error) -> Bool {
        guard arguments.isEmpty || arguments == ["force"] else {
            throw GD2Error(
                .invalid,
                "unexpected argument \"\(arguments.joined(separator: " "))\"; only \"force\" is "
                    + "allowed here"
            )
        }
        return !arguments.isEmpty
    }
}

extension VolCreateReq {
    /// gd2-rest resolves the host names to nodes.
    package init(name: String, _ arguments: CreateArguments, flags: [String: Bool]) {
        self.init(name: name, subvols: Self.subvolumes(arguments))
        force = arguments.force
        thinArbiter = arguments.thinArbiter.map { "\($0.host):\($0.path)" }
        self.flags = flags
    }

    private static func subvolumes(_ arguments: CreateArguments) -> [SubvolReq] {
        let bricks = arguments.bricks.map { BrickReq(peerid: $0.host, path: "\($0.path)") }
        let size = arguments.layout.bricksCount
        return stride(from: 0, to: bricks.count, by: size).map { start in
            var set = Array(bricks[start..<min(start + size, bricks.count)])
            switch arguments.layout {
            case .distribute: return SubvolReq(type: "distribute", bricks: set)
            case .replicate(let copies, let arbiter):
                if arbiter { set[set.count - 1].type = "arbiter" }
                var subvolume = SubvolReq(type: "replicate", bricks: set)
                subvolume.replica = copies
                subvolume.arbiter = arbiter ? 1 : 0
                return subvolume
            case .disperse(let count, let redundancy):
                var subvolume = SubvolReq(type: "disperse", bricks: set)
                subvolume.disperseCount = count
                subvolume.disperseRedundancy = redundancy
                return subvolume
            }
        }
    }
}
