import CLIClient
import GD2Error
import HostSystem

/// A `gluster` command line. Options can appear anywhere (GlusterFS cli/src/cli.c,
/// cli_opt_parse).
struct GlusterCall: Hashable {
    var arguments: [String] = []
    var isXML = false
    /// Whether to skip prompts.
    var isScript = false
    /// `--wignore`, which implies `force` in `create` and `add-brick`.
    var ignoresWarnings = false
    /// `--wignore-partition`, which lets `reset-brick` use the root file system.
    var ignoresPartitionWarning = false
    var timeout: Int?
    var remoteHost: String?
    /// The output of an option such as `--version`.
    var answer: String?

    static let version = """
        glusterfs \(compatibleVersion)
        This is gd2's gluster command. It manages GlusterFS volumes without glusterd.

        """
    /// Scripts check this version. GlusterFS may not be installed on an admin-only host.
    private static var compatibleVersion: String { GlusterInstallation.find()?.version ?? "10.3" }

    /// Options that are accepted but have no effect.
    private static let ignored: Set<String> = ["--nolog", "--inet6", "--mode=interactive"]
    private static let ignoredValues = [
        "--log-file=", "--log-level=", "--glusterd-sock=", "--secure-mgmt=",
    ]

    init(_ argv: [String]) throws(GD2Error) {
        var rest = argv[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else {
                arguments.append(word)
                continue
            }
            switch word {
            case "--":
                arguments += rest
                return
            case "--wignore": ignoresWarnings = true
            case "--wignore-partition": ignoresPartitionWarning = true
            case "--xml": isXML = true
            case "--mode=script", "--yes": isScript = true
            case "--version": answer = Self.version
            case "--help": answer = GlusterHelp.index
            case "--print-logdir": answer = "/var/log/glusterfs\n"
            case "--print-statedumpdir": answer = "/var/run/gluster\n"
            case _ where Self.ignored.contains(word): continue
            case _ where Self.ignoredValues.contains(where: { word.hasPrefix($0) }): continue
            case _ where word.hasPrefix("--timeout="):
                let text = String(word.dropFirst("--timeout=".count))
                guard let seconds = Int(text) ?? (try? TimeText.seconds(text)), seconds > 0 else {
                    throw GD2Error(.invalid, "timeout value should be a positive integer")
                }
                timeout = min(seconds, 86_400)
            case _ where word.hasPrefix("--remote-host="):
                remoteHost = String(word.dropFirst("--remote-host=".count))
            // The value of a geo-replication option can be an rsync flag.
            case _ where arguments.count > 5 && arguments[1].hasPrefix("geo"):
                arguments.append(word)
            default: throw GD2Error(.invalid, "unrecognized option \(word)")
            }
        }
    }

    /// The equivalent glustercli options.
    var options: [String] {
        (isScript ? ["--mode=script"] : []) + (timeout.map { ["--timeout=\($0)"] } ?? [])
    }
}
