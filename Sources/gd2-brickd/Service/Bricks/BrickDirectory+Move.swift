import GD2Error
import GlusterModel
import HostSystem
import Transaction

/// GlusterFS's xattrs are the same on all bricks of a volume, so gd2 also records each brick's ID.
extension BrickDirectory {
    /// Stored on `.glusterfs`, because a heal would copy an xattr of the brick's root to the other
    /// bricks.
    private static let identity = "trusted.gd2.brick"

    var noted: [UInt8]? { Self.read(Self.identity, internals) }

    func note(_ brick: BrickID) {
        if noted != brick.bytes { Xattrs(internals).logging().set(Self.identity, to: brick.bytes) }
        clearRetired()
    }

    func checkHolds(_ ids: [BrickID], of volume: VolumeID, _ flags: BrickFlags) throws(GD2Error) {
        if let problem = problem(volume, suggestsReset: false) {
            throw refusal(
                .invalid,
                "\(problem) (move the brick's data to this path first, or use replace-brick)")
        }
        let found = noted
        guard found != nil || flags.force else {
            throw refusal(
                .conflict,
                "cannot verify that \(text) is the brick being moved: the directory has no brick "
                    + "ID, which is normal if this version of gd2 has never started the brick. "
                    + "If you are sure that the path is correct, run the command again with "
                    + "--force"
            )
        }
        guard found == nil || ids.contains(where: { $0.bytes == found }) else {
            throw refusal(
                .conflict,
                "\(text) contains a different brick of the volume, or an outdated copy of this "
                    + "brick; check that the correct disk is mounted"
            )
        }
    }
}
