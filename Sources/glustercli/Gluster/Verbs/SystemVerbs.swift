import FeatureAPI
import FoundationEssentials
import Glibc
import RESTAPI

/// The commands that GlusterFS's own scripts run.
extension GlusterVerb {
    static let systemVerbs = [
        GlusterVerb(name: "system:: getwd", usage: "", summary: "query glusterd work directory") {
            _, _ in
            Reply(text: "/var/lib/glusterd\n", xml: [])
        },
        GlusterVerb(name: "system:: uuid", usage: "get", summary: "get uuid of this node", least: 1)
        { arguments, cluster in
            guard arguments == ["get"], let id = try await cluster.peers().first?.id else {
                throw Refusal("a node's UUID is read-only; use system:: uuid get")
            }
            return Reply(text: "UUID: \(id)\n", xml: [XML("uuidGenerate", [XML("uuid", id)])])
        },
        // Scripts run this before each `create`. gd2 creates a volume's key on first use.
        GlusterVerb(
            name: "system:: execute", usage: "gsec_create",
            summary: "does nothing: each volume gets its own key", least: 1
        ) { arguments, _ in
            guard arguments[0] == "gsec_create" else {
                throw Refusal(
                    "cannot execute \(arguments[0]): gd2 supports only gsec_create; use ssh instead"
                )
            }
            return Reply(
                text: "Each volume has its own key: see glustercli geo-replication key VOLUME\n",
                xml: [])
        },
        GlusterVerb(
            name: "system:: mount", usage: "<label> <args...>",
            summary: "request a mount for geo-replication", least: 2
        ) { arguments, _ in
            let volume =
                arguments.first { $0.hasPrefix("volfile-id=") }?.trimmingPrefix("volfile-id=") ?? ""
            let directory = MountBroker.directory(of: arguments[0])
            var (outside, inside) = (stat(), stat())
            guard stat(directory, &outside) == 0, stat("\(directory)/\(volume)", &inside) == 0,
                outside.st_dev != inside.st_dev
            else {
                throw Refusal(
                    "volume \(volume) is not mounted for \(arguments[0]) on this node; see "
                        + "glustercli geo-replication accept --help"
                )
            }
            return Reply(text: "\(directory)/\(volume)\n", xml: [])
        },
        // All workers share the mount, and gd2-brickd unmounts it when the volume stops.
        GlusterVerb(
            name: "system:: umount", usage: "<path> [lazy]",
            summary: "release a geo-replication mount",
            least: 1
        ) { _, _ in nil },
    ]

    /// Returns `volume info` for a geo-replication user, who has no access to gd2-rest.
    static func brokeredInfo(of volume: String) -> String? {
        guard getuid() != 0, !volume.contains("/"), let user = getpwuid(getuid())?.pointee.pw_name
        else { return nil }
        return try? String(
            contentsOfFile: "\(MountBroker.directory(of: String(cString: user)))/\(volume).info",
            encoding: .utf8)
    }
}
