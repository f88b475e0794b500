import FeatureAPI
import FoundationEssentials
import Glibc
import RESTAPI

/// What GlusterFS's own scripts ask.
extension GlusterVerb {
    static let systemVerbs = [
        GlusterVerb(name: "system:: getwd", usage: "", summary: "query glusterd work directory") {
            _, _ in
            Reply(text: "/var/lib/glusterd\n", xml: [])
        },
        GlusterVerb(name: "system:: uuid", usage: "get", summary: "get uuid of this node", least: 1)
        { words, cluster in
            guard words == ["get"], let id = try await cluster.peers().first?.id else {
                throw Refusal("the uuid of a node can only be read")
            }
            return Reply(text: "UUID: \(id)\n", xml: [XML("uuidGenerate", [XML("uuid", id)])])
        },
        // Scripts run it before each `create`. gd2 makes a volume's key when it is first needed.
        GlusterVerb(
            name: "system:: execute", usage: "gsec_create",
            summary: "does nothing: each volume gets its own key", least: 1
        ) { words, _ in
            guard words[0] == "gsec_create" else {
                throw Refusal("gd2 runs no program \(words[0]) on its nodes: use ssh")
            }
            return Reply(
                text: "Each volume has its own key: see glustercli geo-replication key VOLUME\n",
                xml: [])
        },
        GlusterVerb(
            name: "system:: mount", usage: "<label> <args...>",
            summary: "request a mount for geo-replication", least: 2
        ) { words, _ in
            let volume =
                words.first { $0.hasPrefix("volfile-id=") }?.trimmingPrefix("volfile-id=") ?? ""
            let folder = MountBroker.folder(of: words[0])
            var (outside, inside) = (stat(), stat())
            guard stat(folder, &outside) == 0, stat("\(folder)/\(volume)", &inside) == 0,
                outside.st_dev != inside.st_dev
            else {
                throw Refusal(
                    "volume \(volume) is not mounted for \(words[0]) on this node: see glustercli "
                        + "geo-replication accept --help"
                )
            }
            return Reply(text: "\(folder)/\(volume)\n", xml: [])
        },
        // All workers share the mount, which gd2-brickd ends with the volume.
        GlusterVerb(
            name: "system:: umount", usage: "<path> [lazy]", summary: "give that mount back",
            least: 1
        ) { _, _ in nil },
    ]

    /// `volume info` for a user of geo-replication, who may not ask gd2-rest.
    static func brokeredInfo(of volume: String) -> String? {
        guard getuid() != 0, !volume.contains("/"), let user = getpwuid(getuid())?.pointee.pw_name
        else { return nil }
        return try? String(
            contentsOfFile: "\(MountBroker.folder(of: String(cString: user)))/\(volume).info",
            encoding: .utf8)
    }
}
