/// Where gd2-brickd mounts copies for users other than root. gsyncd asks `gluster system:: mount`
/// for the place, which needs no privilege that way.
public enum MountBroker {
    /// Only root and that user can enter it. It has a mount `VOLUME` and a file `VOLUME.info`.
    public static func folder(of user: String) -> String { "/run/gd2-mountbroker/\(user)" }
}
