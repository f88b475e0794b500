import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import HostSystem

extension NodePart {
    static let glusterTools = NodePart(handlers: ToolHandlers.all)
}

enum ToolHandlers {
    static let all = [
        NodeHandler(ToolCalls.sign) { id, node throws(GD2Error) in
            try await converting { try await ToolOrder.sign(id, on: node) }
        },
        NodeHandler(ToolCalls.run) { message, node throws(GD2Error) in
            try await converting { try await run(message, node) }
        },
        NodeHandler(ToolCalls.collect) { message, node throws(GD2Error) in
            try await converting { try await ToolOrder.collect(message, on: node) }
            return true
        },
    ]

    /// Runs a program once, and repeats its result to later calls. `$1` is the prefix of its files,
    /// `$2` glusterd's working directory, `$3` the log directory and `$4` the durable records.
    /// The programs expect two directories that glusterd creates at startup.
    private static let script = """
        base=$1; records=$4; export GLUSTERD_WORKDIR="$2"; umask 022
        mkdir -p "$2/geo-replication" "$3/geo-replication-secondaries"; shift 4
        exec 9>>"$base.lock"; flock 9
        if [ ! -e "$base.status" ]; then
            find "${base%/*}" "$records" -type f \
        -mmin +\(ToolLimits.resultMinutes) -delete 2>/dev/null
            timeout -k 2 \(ToolLimits.programSeconds) "$@" \
        <"$base.input" >"$base.output" 2>"$base.errors" 9>&-
            echo $? >"$base.status"
        fi
        cat "$base.output"; cat "$base.errors" >&2; exit "$(cat "$base.status")"
        """
    /// Checks what `UserMount` needs for the account `$1`.
    private static let accountScript = """
        id "$1" >/dev/null || exit 1
        command -v setfacl >/dev/null ||
            { echo "setfacl is missing; install the acl package"; exit 1; }
        """

    private static func records(_ node: any NodeTools) -> ToolDirectory {
        ToolDirectory(root: node.directories.state + "/gluster-tools")
    }

    private static func run(_ message: String, _ node: any NodeTools) async throws
        -> ToolCalls.Progress
    {
        let (order, origin) = try await ToolOrder.verify(message, on: node)
        let programs = node.directories.programs
        let command = try ToolCommand(order.arguments)
        try ToolOrder.spool.recordStart(of: "\(order.id)", durable: records(node))
        switch command {
        case .copy(let file):
            let receipt = "\(order.id).status"
            if origin != node.peer, FileStatus("\(ToolOrder.spool.root)/\(receipt)") == nil {
                try ToolDirectory(root: node.directories.gluster)
                    .write(order.contents, to: file.name, in: file.directories)
                try ToolOrder.spool.write("0\n", to: receipt)
            }
            return .done(output: "")
        case .authorize(let user, let file):
            defer { AuthorizedKeyFiles.invalidate() }
            let isGlusterfind = file.directories.first == "glusterfind"
            try await AuthorizedKeyFiles.remember(
                user: user, glusterfind: isGlusterfind ? (file.name, order.contents) : nil, on: node
            )
            // This marker identifies a key that a gd2 site sent with `create push-pem`.
            if order.contents.contains(" gd2-copy-") {
                try await AcceptedKeys.prepare(for: user, on: node)
            }
            // The script reads the signed keys from its input, instead of a local file that may
            // have changed. It runs as the user, because it follows links in the home directory.
            let switching = user == "root" ? [] : ["/sbin/runuser", "-u", user, "--"]
            let line = ["env", "GLUSTERD_WORKDIR=/dev", programs + "/peer_add_secret_pub"]
            return try await run(switching + line + [user, "stdin"], order, isStrict: true, node)
        case .execute(let program, let arguments):
            if arguments.first == "node-add", let user = arguments.last {
                try await node.output(of: "/bin/sh", ["-c", accountScript, "sh", user])
            }
            let line = ["\(programs)/peer_\(program)"] + arguments
            return try await run(line, order, isStrict: program == "gsec_create", node)
        }
    }

    /// `isStrict` treats error output as a failure, for shell scripts that always exit with 0.
    private static func run(
        _ line: [String], _ order: ToolOrder, isStrict: Bool, _ node: any NodeTools
    ) async throws -> ToolCalls.Progress {
        try ToolOrder.spool.write(order.contents, to: "\(order.id).input", isPublic: true)
        let base = "\(ToolOrder.spool.root)/\(order.id)"
        let arguments = [
            "-c", script, "sh", base, node.directories.gluster, node.directories.logs,
            records(node).root,
        ]
        guard let run = try await runBriefly(arguments + line, node) else { return .running }
        // Without sshd_config, add_secret_pub uses the default location.
        let hasErrors = run.errors.nonEmptyLines.contains { !$0.contains("sshd_config") }
        guard run.status == 0, !(isStrict && hasErrors) else {
            let cause = run.status == 124 ? "timed out" : "failed with status \(run.status)"
            let detail = run.transcript.nonEmptyLines.last.map { " (\($0.prefix(500)))" } ?? ""
            throw GD2Error(.conflict, "\(order.arguments[1]) \(cause)\(detail)")
        }
        guard ToolRunReq.printsKeys(order.arguments) else { return .done(output: run.output) }
        return .done(output: try await order.signOutput(run.output, on: node))
    }

    /// Returns nil if the program is still running.
    private static func runBriefly(_ arguments: [String], _ node: any NodeTools) async throws
        -> ClientRun?
    {
        try await withThrowingTaskGroup(of: ClientRun?.self) { group in
            group.addTask { try await node.runOutside("/bin/sh", arguments) }
            group.addTask {
                try await ServiceClock.system.sleep(ToolLimits.callWait)
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
    }

    /// Converts errors to codes that cannot be mistaken for an unreachable node.
    private static func converting<Value>(_ body: () async throws -> Value) async throws(GD2Error)
        -> Value
    {
        do { return try await offEventLoops { try await body() } } catch {
            if let known = error as? GD2Error, known.code != .unavailable, known.code != .timedOut {
                throw known
            }
            throw GD2Error(.conflict, "\(error)")
        }
    }
}
