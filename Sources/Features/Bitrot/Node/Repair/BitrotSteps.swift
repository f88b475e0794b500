import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Transaction

/// Moves the corrupted copies of a file aside. ``RecreateCorrupted`` must follow, because nothing
/// records yet that the bricks need a heal.
struct SetAsideCorrupted: StepAction {
    let name = StepName.setAsideCorrupted

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let input = try step.input(as: BitrotStep.self)
        let copies = try step.arguments.bricks.map { brick throws(GD2Error) in
            try CorruptedCopy(input, on: brick.path)
        }
        let hasBegun = try await onDisk { () throws(GD2Error) -> Bool in
            for copy in copies where !copy.hasMoved {
                guard try copy.handle.isMarkedCorrupted() else {
                    throw GD2Error(
                        .conflict,
                        "the file is no longer marked as corrupted on brick \(copy.handle.brick)")
                }
            }
            return copies.contains(where: \.hasMoved)
        }
        if !hasBegun {
            // The brick clears its in-memory mark only when the lookup of a name that it has cached
            // fails (bit-rot-stub.c, `br_stub_handle_lookup_error`).
            let volume = try await node.volume(of: step)
            guard try await FileLookup(names: input.names).run(in: volume, on: node) == input.names
            else {
                throw GD2Error(
                    .conflict,
                    "gd2 mounted the volume, but cannot access the file or one of its hard links")
            }
        }
        for copy in copies { try await onDisk { () throws(GD2Error) in try copy.setAside() } }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let input = try step.input(as: BitrotStep.self)
        for brick in step.arguments.bricks {
            let copy = try CorruptedCopy(input, on: brick.path)
            try await onDisk { () throws(GD2Error) in try copy.putBack() }
        }
    }
}

/// Makes a client create the missing copies, which also adds the file to the heal index.
struct RecreateCorrupted: StepAction {
    let name = StepName.recreateCorrupted

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let input = try step.input(as: BitrotStep.self)
        let volume = try await node.volume(of: step)
        var lookup = FileLookup(names: input.names, bricks: step.arguments.bricks.map(\.path))
        if case .disperse = volume.topology.layout { lookup.healsFragments = true }
        // Names that a client has deleted meanwhile are not expected on the bricks.
        do throws(GD2Error) { lookup.names = try await lookup.run(in: volume, on: node) } catch {
            // The self-heal daemon finishes the heal of a large dispersed file.
            guard error.code == .timedOut else { throw error }
        }
        let expected = lookup
        guard try await onDisk({ () throws(GD2Error) in expected.isOnBricks }) else {
            throw GD2Error(
                .unavailable,
                "GlusterFS did not rebuild the file from the healthy bricks; "
                    + "see repair-mount-\(volume.name).log in the GlusterFS log directory")
        }
    }

    /// The new copy stays, because it heals from the good copies.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}

/// Looks up the names of a file on a new mount, which has nothing cached.
struct FileLookup: Sendable, Codable {
    /// Returns the names that exist.
    private static let call = MountCall<FileLookup, [String]>("bitrot.look-up")
    /// `GF_CLIENT_PID_GSYNCD`, which may look up shards (shard.c, `shard_lookup`).
    private static let shardClient = -1

    static let work = MountedWork(call) { lookup, directory throws(GD2Error) in
        try lookup.perform(in: directory)
    }

    var names: [String]
    /// The bricks of this node on which the names should appear.
    var bricks: [BrickPath] = []
    var healsFragments = false

    var isOnBricks: Bool {
        bricks.allSatisfy { brick in
            names.allSatisfy { FileStatus("\(brick)\($0)", followsLinks: false) != nil }
        }
    }

    func run(in volume: Volume, on node: any NodeTools) async throws(GD2Error) -> [String] {
        let isShard = names.contains { $0.hasPrefix("/.shard/") }
        var mount = ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: isShard ? Self.shardClient : 0,
            logName: "repair-mount-\(volume.name)")
        mount.options += ["--entry-timeout=0", "--xlator-option=*-md-cache.md-cache-timeout=0"]
        mount.timeout = .seconds(20)
        return try await node.run(Self.call, self, on: mount)
    }

    private func perform(in directory: String) throws(GD2Error) -> [String] {
        var found = self
        found.names = []
        var places: [String] = []
        for name in names {
            do throws(GD2Error) {
                places.append(try VolumePath(validating: name).place(below: directory))
                found.names.append(name)
            } catch {
                guard error.code == .notFound else { throw error }
            }
        }
        // A replicated file is recreated during the lookup. For a dispersed file, only a repeated
        // lookup starts a heal, and the unmount would abort it (ec-heal.c, `ec_heal`).
        guard healsFragments, let place = places.first else { return found.names }
        for _ in 0..<100 where !found.isOnBricks {
            for place in places { _ = FileStatus(place, followsLinks: false) }
            usleep(100_000)
        }
        _ = Xattrs(place, followsLinks: false).read("trusted.ec.heal", atMost: 1_024)
        return found.names
    }
}
