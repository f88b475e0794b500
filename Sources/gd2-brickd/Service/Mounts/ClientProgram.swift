import Feature
import FoundationEssentials
import GD2Error
import Glibc
import Processes
import XlatorTables

/// A program of GlusterFS that is a client of the bricks. It runs in a unit of its own beside them:
/// this program's unit may reach no other node.
struct ClientProgram {
    let host: any ProcessHost
    let runDirectory: String

    /// Writes the standard output to `$0.out`, followed by the status on a line of its own, and the
    /// standard error to `$0.err`. In other locales, LVM prints numbers with a decimal comma.
    static let script = #"exec >"$0.out" 2>"$0.err"; LC_ALL=C "$@"; printf '\n%s\n' $?"#

    /// `name` as in `/usr/lib/x86_64-linux-gnu/glusterfs/glfsheal`. Nil: it goes on.
    func run(
        _ name: String, _ arguments: [String], title: String
    ) async throws(GD2Error) -> ClientRun? {
        guard let folder = XlatorFolder.installed()?.path else {
            throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
        }
        return try await run(
            program: folder.prefix(through: folder.lastIndex(of: "/") ?? folder.startIndex) + name,
            arguments, title: title)
    }

    /// `limit`: how long it is waited for; nil: to its end.
    func run(
        program: String, _ arguments: [String], title: String,
        limit: Duration? = Limits.clientRun
    ) async throws(GD2Error) -> ClientRun? {
        let id = UUID().uuidString.lowercased()
        let prefix = "\(runDirectory)/gd2-client-\(id)"
        let (output, errors) = (prefix + ".out", prefix + ".err")
        // A program that outlasts the limit continues to write to the unlinked files.
        defer { for file in [output, errors] { unlink(file) } }
        for file in [output, errors] {
            // The output can contain the names of users' files.
            let descriptor = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else {
                throw GD2Error(.unavailable, "\(file): \(String(cString: strerror(errno)))")
            }
            close(descriptor)
        }
        let spec = ProcessSpec(
            unit: "gluster-client-\(id)", description: title, executable: "/bin/sh",
            arguments: ["-c", Self.script, prefix, program] + arguments)
        var process: (any AttachedProcess)?
        do {
            process = host.attach(to: try await host.launch(spec))
        } catch ProcessError.noProcess {
            // It has ended already.
        } catch {
            throw GD2Error(.unavailable, "\(title): \(error)")
        }
        if let process, await !ends(process, within: limit) { return nil }
        return try Self.outcome(
            ProcFile.contents(of: output) ?? [], errors: ProcFile.contents(of: errors) ?? [],
            of: title)
    }

    /// Nobody hears what it says.
    func start(
        program: String, _ arguments: [String], title: String
    ) async throws(GD2Error) {
        let spec = ProcessSpec(
            unit: "gluster-client-\(UUID().uuidString.lowercased())", description: title,
            executable: program, arguments: arguments)
        do { ProcessHandle.reap(try await host.launch(spec)) } catch ProcessError.noProcess {
            // It has ended already.
        } catch { throw GD2Error(.unavailable, "\(title): \(error)") }
    }

    private func ends(_ process: any AttachedProcess, within limit: Duration?) async -> Bool {
        guard let limit else { return await process.waitForExit() != nil }
        return await withTaskGroup(of: Bool.self) { group in
            group.addTask { await process.waitForExit() != nil }
            group.addTask {
                try? await host.sleep(for: limit)
                return false
            }
            defer { group.cancelAll() }
            return await group.next() ?? false
        }
    }

    static func outcome(
        _ output: [UInt8], errors: [UInt8], of title: String
    ) throws(GD2Error) -> ClientRun {
        // By bytes: a character of Swift may be "\r\n", which ssh writes.
        let newline = UInt8(ascii: "\n")
        let text = { (bytes: ArraySlice<UInt8>) in
            String(decoding: bytes.dropLast(bytes.last == newline ? 1 : 0), as: UTF8.self)
        }
        guard output.last == newline, let end = output.dropLast().lastIndex(of: newline),
            let status = Int(text(output[(end + 1)...]))
        else { throw GD2Error(.unavailable, "\(title): it was ended before it was done") }
        return ClientRun(status: status, output: text(output[..<end]), errors: text(errors[...]))
    }
}
