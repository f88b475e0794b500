import GD2Error
import RESTAPI

extension GD2Error {
    /// The message, with glusterd's phrase where scripts match it (GlusterFS
    /// glusterd-server-quorum.c, and `glusterd_check_brick_order` in glusterd-utils.c).
    var glusterMessage: String {
        if peerRefusal == .quorum { return "Quorum not met. Volume operation not allowed." }
        guard let layout = fields["same-node"] else { return message }
        return "Multiple bricks of a \(layout) volume are present on the same server. "
            + "Use different servers, or add \"force\" to the command. (\(message))"
    }
}
