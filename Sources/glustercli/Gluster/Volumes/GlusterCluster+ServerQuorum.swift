import CLIClient
import CLICommands
import RESTAPI
import VolumeOptions

extension GlusterCluster {
    /// With glusterd, the quorum type alone enforces server quorum. So when `options` set it by
    /// name, this also sets the cluster's quorum action, unless that action is already set or would
    /// affect another volume. The options are already saved, so a failure is a warning.
    func enforceServerQuorum(ifSetBy options: [String: String], of name: String) async {
        let (type, action) = (ClusterOptions.quorumTypeKey, ClusterOptions.quorumActionKey)
        guard (options[type] ?? options["server-quorum-type"]) == "server" else { return }
        let warning =
            "warning: server quorum is not enforced until you run gluster volume set all "
            + "\(action) stop-bricks"
        do {
            let current = try await get(API.getClusterOptions())
            guard !current.contains(where: { $0.name == action && $0.modified }) else { return }
            let others = try await volumes(nil).filter { $0.name != name }
            if let other = others.first(where: { $0.options[type] == "server" }) {
                if !call.isXML {
                    writeError(
                        "\(warning); this option is cluster-wide, "
                            + "so setting it will also affect volume \(other.name)")
                }
                return
            }
            try await OptionChange(setting: [action: "stop-bricks"], of: "all")
                .run(common, mayAsk: false)
            if !call.isXML {
                writeError(
                    "note: to enforce server quorum, the cluster-wide option \(action) "
                        + "was also set to stop-bricks")
            }
        } catch {
            if !call.isXML {
                writeError("\(warning) (the option could not be set automatically: \(error))")
            }
        }
    }
}
