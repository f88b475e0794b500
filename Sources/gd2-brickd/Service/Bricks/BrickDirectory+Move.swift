import GD2Error
import GlusterModel
import HostSystem
import Transaction

/// GlusterFS's marks are the same on all bricks of a volume, so gd2 notes which one a directory is.
extension BrickDirectory {
    /// On `.glusterfs`: heals would copy an attribute of the brick's root to the others.
    private static let identity = "trusted.gd2.brick"

    var noted: [UInt8]? { Self.read(Self.identity, internals) }

    func note(_ brick: BrickID) {
        if noted != brick.bytes { Xattrs(internals).logging().set(Self.identity, to: brick.bytes) }
    }

    func checkHolds(_ ids: [BrickID], of volume: VolumeID, _ flags: BrickFlags) throws(GD2Error) {
        if let problem = problem(volume, suggestsReset: false) {
            throw refusal(.invalid, "\(problem) (move the brick there first, or use replace-brick)")
        }
        let found = noted
        guard found != nil || flags.force else {
            throw refusal(
                .conflict,
                "\(text) has not run under this version of gd2, so it may be another brick of the "
                    + "volume: add force if you are sure"
            )
        }
        guard found == nil || ids.contains(where: { $0.bytes == found }) else {
            throw refusal(
                .conflict,
                "\(text) holds another brick of the volume, or an outdated copy of this one: is "
                    + "the right disk mounted?"
            )
        }
    }
}
