import CLIClient
import RESTAPI

/// Formats the cluster's CAs and their rotation for display.
enum CAText {
    static func show(_ found: AuthoritiesInfo) -> String {
        let table = Table(
            headers: ["USE", "SHA-256", "VALID UNTIL", "SIGNS"],
            rows: found.authorities.map { authority in
                [
                    authority.use, authority.fingerprint, TimeText.utc(authority.expires),
                    authority.signs ? "yes" : "no",
                ]
            }
        ).text
        let removed = (found.removed ?? []).map { "Removed: \(text($0))\n" }.joined()
        guard let rotation = found.exchange else { return table + removed }
        let lacking = rotation.lacking.map { "Waiting for: \($0.name): \($0.message)\n" }
        return table + "Rotation: \(progress(rotation))\n" + lacking.joined() + removed
    }

    /// Describes a removed node that may still have the CA keys on its disk.
    static func text(_ removed: RemovedHolderInfo) -> String {
        "\(removed.name) at \(TimeText.utc(removed.removed)) (the node held the CA keys); "
            + removed.message
    }

    static func afterRemoval(of name: String) -> String {
        "\(name) held the cluster's CA keys, so the CAs will be rotated; "
            + "follow the progress with glustercli cluster ca show\n"
    }

    static func progress(_ rotation: CARotationInfo) -> String {
        let began = TimeText.utc(rotation.began)
        return switch rotation.phase {
        case "asked": "requested at \(began), not started yet"
        case "trusting":
            "started at \(began), phase 1 of 3: distributing the new CAs to all nodes"
        case "issuing":
            "started at \(began), phase 2 of 3: issuing node certificates from the new CAs"
        case "retiring":
            "started at \(began), phase 3 of 3: removing the old CAs from all nodes"
        case "done": "completed" + (rotation.ended.map { " at \(TimeText.utc($0))" } ?? "")
        default: "started at \(began), phase \(rotation.phase)"
        }
    }
}
