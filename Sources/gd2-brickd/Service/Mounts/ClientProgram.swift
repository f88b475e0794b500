import Feature
import FoundationEssentials
import GD2Error
import HostSystem
import Processes

/// A GlusterFS program that connects to bricks as a client. It runs in its own unit, because
/// gd2-brickd's unit is not allowed to connect to other nodes.
struct ClientProgram {
    let host: any ProcessHost
    let runDirectory: String

    /// The deadline of a program that may outlast its request, such as the heal of a large file.
    private static let backgroundDeadline = Duration.seconds(24 * 3_600)

    /// Runs a GlusterFS helper, such as `glfsheal`. Returns nil if it is still running.
    func run(
        _ name: String, _ arguments: [String], title: String
    ) async throws(GD2Error) -> ClientRun? {
        guard let helpers = GlusterInstallation.find()?.helpers else {
            throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
        }
        // glfsheal merges directories itself when it resolves a split brain (glfs-heal.c,
        // `glfsh_set_heal_options`).
        let command = PreloadLibrary.heal.wrapping(["\(helpers)/\(name)"] + arguments)
        return try await run(program: command[0], Array(command.dropFirst()), title: title)
    }

    /// Waits until the program exits, and throws if it had to be killed at the deadline.
    func finish(_ program: String, _ arguments: [String], within deadline: Duration)
        async throws(GD2Error) -> ClientRun
    {
        let start = ContinuousClock.now
        let run = try await run(
            program: program, arguments, title: program, limit: nil, deadline: deadline)
        guard let run else { throw GD2Error(.unavailable, "gd2-brickd is stopping") }
        guard run.status == 0 || start.duration(to: .now) < deadline else {
            throw GD2Error(.timedOut, "\(program) timed out after \(deadline.components.seconds) s")
        }
        return run
    }

    /// Returns nil if the program is still running after `limit`. It is killed at `deadline`.
    func run(
        program: String, _ arguments: [String], title: String,
        limit: Duration? = Limits.clientRun, deadline: Duration = ClientProgram.backgroundDeadline
    ) async throws(GD2Error) -> ClientRun? {
        let id = UUID().uuidString.lowercased()
        let captured: CapturedProgram
        do {
            captured = try CapturedProgram(
                [program] + arguments, deadline: deadline,
                prefix: "\(runDirectory)/gd2-client-\(id)")
        } catch { throw GD2Error(.unavailable, "\(error)") }
        defer { captured.removeFiles() }
        let spec = ProcessSpec(
            unit: "gluster-client-\(id)", description: title, executable: CapturedProgram.shell,
            arguments: captured.arguments)
        var process: (any AttachedProcess)?
        do {
            process = host.attach(to: try await host.launch(spec))
        } catch ProcessError.noProcess {
            // The process has already exited.
        } catch {
            throw GD2Error(.unavailable, "\(title): \(error)")
        }
        if let process, await !ends(process, within: limit) { return nil }
        guard let (status, output, errors) = captured.outcome() else {
            throw GD2Error(.unavailable, "\(title) was killed before it finished")
        }
        return ClientRun(status: status, output: output, errors: errors)
    }

    /// Starts work whose duration depends on the size of a brick. It has no deadline and no output.
    func start(
        program: String, _ arguments: [String], title: String
    ) async throws(GD2Error) {
        let spec = ProcessSpec(
            unit: "gluster-client-\(UUID().uuidString.lowercased())", description: title,
            executable: program, arguments: arguments)
        do { ProcessHandle.reap(try await host.launch(spec)) } catch ProcessError.noProcess {
            // The process has already exited.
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
}
