import GD2Error
import HTTPTypes
import Hummingbird

/// GlusterD2's CSI driver continues a deletion only after these exact messages (gluster-csi-driver,
/// pkg/glusterfs/controllerserver.go). GlusterD2's client sends Go's default `User-Agent`.
enum GlusterD2Errors {
    static func applied(to error: GD2Error, for request: Request) -> GD2Error {
        guard request.headers[.userAgent]?.hasPrefix("Go-http-client/") == true else {
            return error
        }
        var error = error
        switch error.fields["already"] {
        case "stopped": error.message = "volume already stopped"
        case "deactivated": error.message = "snapshot is already deactivated"
        default: break
        }
        return error
    }
}
