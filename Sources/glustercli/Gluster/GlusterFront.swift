import ArgumentParser
import CLIClient
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// glustercli when invoked as `gluster`, with glusterd's syntax, wording, XML and exit statuses.
package enum GlusterFront {
    /// Whether the program was invoked as `gluster`.
    package static func isCalled(_ program: String) -> Bool {
        program.split(separator: "/").last == "gluster"
    }

    /// The original GlusterFS CLI, which the Debian package diverts.
    static let original = "/usr/sbin/gluster.distrib"
    private static let socket = "/run/gd2/rest.sock"

    /// Executes the original CLI if glusterd is running on this node or gd2 is not. Otherwise,
    /// returns.
    package static func execOriginalIfNeeded(_ arguments: [String]) {
        guard access(original, X_OK) == 0, access(socket, F_OK) != 0 || GlusterdProcess.isRunning()
        else { return }
        runOriginal(arguments)
    }

    /// Returns only if the program is missing.
    private static func runOriginal(_ arguments: [String]) {
        var argv: [UnsafeMutablePointer<CChar>?] = (["gluster"] + arguments).map { strdup($0) }
        argv.append(nil)
        execv(original, argv)
    }

    /// Without a command, reads command lines from standard input. Unless that is a terminal,
    /// prompts are skipped and the first failure ends the run (GlusterFS cli/src/input.c).
    package static func run(_ arguments: [String]) async -> Int32 {
        guard let call = try? GlusterCall(arguments), call.arguments.isEmpty, call.answer == nil
        else { return await once(arguments) }
        let isTerminal = isatty(STDIN_FILENO) == 1
        let options = isTerminal ? arguments : ["--mode=script"] + arguments
        // Salt removes this line by its first four words.
        writeError("Welcome to gluster prompt, type 'help' to see the available commands.")
        while true {
            if isTerminal { try? write("gluster> ") }
            guard let line = StandardStreams.line() else { return 0 }
            let fields = line.split { $0 == " " || $0 == "\t" }.map(String.init)
            if GlusterVerb.isQuit(fields) { return 0 }
            // A script may contain the answer to a prompt, which is skipped.
            guard !fields.isEmpty, fields != ["y"], fields != ["yes"] else { continue }
            let status = await once(options + fields)
            if status != 0, !isTerminal { return status }
        }
    }

    /// Runs one command and returns its exit status. As with glusterd, a failed command exits with
    /// 0 under `--xml`.
    private static func once(_ arguments: [String]) async -> Int32 {
        let call: GlusterCall
        do throws(GD2Error) { call = try GlusterCall(arguments) } catch {
            return failed(error.message)
        }
        do {
            if let answer = call.answer { return try printed(answer) }
            if GlusterVerb.isQuit(call.arguments) { return 0 }
            if let help = GlusterHelp.answer(to: call.arguments) { return try printed(help) }
            let cluster = try GlusterCluster(call)
            // Every node in this cluster returns the same result. Any other host needs glusterd's
            // own protocol.
            if let host = call.remoteHost, host != "localhost", await cluster.peer(host) == nil {
                runOriginal(arguments)
                throw Refusal(
                    "cannot use --remote-host: \(host) is not in this cluster. "
                        + "If it runs glusterd, install GlusterFS's own CLI (\(original)). "
                        + "If it runs gd2, use glustercli --endpoint https://HOST:PORT"
                )
            }
            let verb = try GlusterVerb.find(call.arguments)
            return try await run(verb, cluster)
        } catch let unknown as UnknownCommand {
            try? write(Redaction.text(unknown.text))
            return 1
        } catch let error as Refusal {
            return failed(error.line)
        } catch {
            return failed("\((error as? GD2Error)?.message ?? "\(error)")")
        }
    }

    private static func run(_ verb: GlusterVerb, _ cluster: GlusterCluster) async throws -> Int32 {
        let call = cluster.call
        let argv = verb.arguments(call.arguments)
        do {
            let reply = try await MergedStreams.withoutWarnings(if: call.isXML) {
                try await verb.run(argv, cluster)
            }
            CommandHistory.append(verb, argv)
            guard let reply else { return 0 }
            return try printed(call.isXML ? reply.xmlText() : reply.text)
        } catch let empty as Nothing {
            writeError(empty.line)
            return 0
        } catch let syntax as SyntaxRefusal {
            if let message = syntax.message { writeError(message) }
            return failed(verb.usageText)
        } catch {
            let refusal = verb.refusal(error, argv)
            CommandHistory.append(verb, argv, failure: refusal.message)
            guard call.isXML else {
                if !refusal.line.isEmpty { writeError(refusal.line) }
                if let summary = verb.failureSummary { try write("\(summary)\n") }
                return refusal.status
            }
            let reply = Reply(
                text: "", xml: refusal.xml, message: refusal.message, number: refusal.number)
            try write(reply.xmlText(-1))
            return refusal.status == 1 && !verb.failsUnderXML ? 0 : refusal.status
        }
    }

    private static func printed(_ text: String) throws -> Int32 {
        try write(text)
        return 0
    }

    private static func failed(_ line: String) -> Int32 {
        writeError(line)
        return 1
    }
}
