import Formats
import GD2Error
import GlusterModel
import StoreMirror

/// Checks that several volume changes share.
extension ClusterState {
    func checkFree(_ name: VolumeName) throws(GD2Error) {
        guard let owner = self.volume(everNamed: "\(name)") else { return }
        guard owner.name != name else { throw GD2Error(.conflict, "volume \(name) already exists") }
        throw GD2Error(
            .conflict,
            "\(name) is a former name of volume \(owner.name), and clients may still be using it; "
                + "choose a different name"
        )
    }

    /// GlusterFS uses a brick's volfile ID, VOLUME.HOST.PATH, in file names, such as that of its
    /// log (glusterd-volume-ops.c has the same check).
    func checkLengths(of bricks: [Brick], named name: VolumeName) throws {
        for brick in bricks {
            let host = peers[brick.peer]?.addresses.first ?? ""
            let length = "\(name).\(host).\(brick.path.dashed).vol".utf8.count
            guard length > Self.fileNameBytes else { continue }
            throw GD2Error(
                .invalid,
                "brick path \(brick.path) is \((length - Self.fileNameBytes).counted("byte")) too "
                    + "long for volume \(name): GlusterFS includes the path in the names of its "
                    + "own files, such as logs; choose a shorter path"
            )
        }
    }

    private static let fileNameBytes = 255

    /// Throws if a brick overlaps with a brick of any volume other than `own`.
    func checkOtherVolumes(_ topology: Topology, but own: VolumeID? = nil) throws {
        let suspects = topology.allBricks.filter {
            mayOverlapBrick($0.path.description, on: $0.peer)
        }
        guard !suspects.isEmpty else { return }
        for volume in volumes.values where volume.id != own {
            for brick in suspects {
                let used = volume.topology.allBricks.first { other in
                    other.peer == brick.peer
                        && (other.path.contains(brick.path) || brick.path.contains(other.path))
                }
                guard let used else { continue }
                throw GD2Error(
                    .conflict,
                    "brick \(place(of: brick)) overlaps with brick \(used.path) of volume "
                        + "\(volume.name); choose another directory")
            }
        }
    }

    func checkNoWitness(_ ids: Set<PeerID>) throws {
        guard let witness = ids.compactMap({ peers[$0] }).first(where: \.isWitness)
        else { return }
        throw GD2Error(
            .invalid,
            "\(witness.name) is a witness (a quorum-only node) and cannot host bricks; "
                + "choose another node (glustercli peer list)"
        )
    }

    func checkNotLeaving(_ volume: Volume, or refusal: String) throws {
        let leaving = volume.topology.bricks.filter { volume.leaving.contains($0.index) }
        guard !leaving.isEmpty else { return }
        let places = leaving.map { place(of: $0) }.joined(separator: ", ")
        throw GD2Error(
            .conflict,
            "\(refusal): \(places) \(leaving.count == 1 ? "is" : "are") being removed; "
                + "commit or stop the removal first "
                + "(see glustercli volume remove-brick \(volume.name) status)")
    }

    /// Changing an outdated topology would permanently hide the newer one.
    func checkNotOutdated(_ volume: Volume, or refusal: String) throws {
        let reports = reports[volume.id]?.values
        guard reports?.contains(where: { $0.outdatedGeneration == volume.head.generation }) == true
        else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): the cluster configuration was restored from a backup "
                + "that has outdated bricks or options for this volume; "
                + "to update the list, run glustercli volume attach \(volume.name)")
    }

    /// `name` is the volume as the request named it.
    func checkDeletable(_ volume: Volume, named name: String) throws {
        guard volume.head.state != .started else {
            throw GD2Error(
                .conflict,
                "cannot delete volume \(name): it is started; stop it first (glustercli volume "
                    + "stop \(name))"
            )
        }
        try checkNotOutdated(volume, or: "cannot delete volume \(name)")
    }
}
