import Daemon
public import Feature
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import Processes

/// The part of a ``MountedWork`` that needs the mount. It runs in its own process and writes the
/// result or an error to standard output. An error from the work itself has its code on the first
/// line.
public struct MountedJob: Sendable {
    var work: String
    var mount: ClientMount
    /// The file that holds the argument. It is removed after it is read.
    var argumentFile: String
    var logFile: String
    var glusterfs: String
    var socket: String

    public init(
        work: String, mount: ClientMount, argumentFile: String, logFile: String,
        glusterfs: String, socket: String
    ) {
        self.work = work
        self.mount = mount
        self.argumentFile = argumentFile
        self.logFile = logFile
        self.glusterfs = glusterfs
        self.socket = socket
    }

    /// The gd2-brickd arguments that run this job.
    var arguments: [String] {
        [
            "on-mount", work, "--volfile-id=\(mount.volfileID)",
            "--client-pid=\(mount.clientPID)", "--argument-file=\(argumentFile)",
            "--log-file=\(logFile)", "--glusterfs=\(glusterfs)", "--socket=\(socket)",
        ] + mount.options.map { "--option=\($0)" }
            + (mount.server.map { ["--server=\($0)"] } ?? [])
    }

    /// Runs the job on the calling thread. Returns true on success.
    public func run() -> Bool {
        let (text, isDone) = answer(NodePart.all.flatMap(\.mounted))
        print(text)
        return isDone
    }

    private func answer(_ works: [MountedWork]) -> (String, isDone: Bool) {
        guard let work = works.first(where: { $0.name == work }) else {
            return ("gd2-brickd does not support the operation \(work)", false)
        }
        let argument = ProcFile.contents(of: argumentFile)
        unlink(argumentFile)
        guard let argument else { return ("cannot read \(argumentFile)", false) }
        let mounted = PrivateMount(
            volfileID: mount.volfileID, clientPID: mount.clientPID,
            directory: argumentFile + ".mount", logFile: logFile, glusterfs: glusterfs,
            socket: socket, options: mount.options, server: mount.server)
        do {
            let answer = try mounted.use { try work.run(argument, in: mounted.directory) }
            return (String(decoding: answer, as: UTF8.self), true)
        } catch let error as GD2Error {
            return ("\(error.code.rawValue)\n\(error.message)", false)
        } catch {
            return ("\(error); see \(logFile)", false)
        }
    }
}

/// Launches ``MountedJob`` processes.
struct MountedJobs {
    let configuration: BrickConfiguration
    let program: ClientProgram

    /// Returns nil if the job is still running.
    func run(
        _ work: String, _ argument: [UInt8], on mount: ClientMount, waits: Bool
    ) async throws(GD2Error) -> [UInt8]? {
        let id = UUID().uuidString.lowercased()
        let file = "\(configuration.runDirectory)/gd2-mount-\(id)"
        try Self.write(argument, to: file)
        let job = MountedJob(
            work: work, mount: mount, argumentFile: file,
            logFile: "\(configuration.logDirectory)/\(mount.logName).log",
            glusterfs: configuration.glusterfs, socket: configuration.localSocket)
        let own = OwnProgram.path
        guard waits else {
            try await program.start(program: own, job.arguments, title: work)
            return nil
        }
        // A killed job leaves these behind.
        defer {
            unlink(file)
            rmdir(file + ".mount")
        }
        let run = try await program.run(
            program: own, job.arguments, title: work, limit: mount.timeout ?? Limits.clientRun)
        guard let run else { return nil }
        guard run.status == 0 else {
            let lines = run.output.nonEmptyLines.map(String.init)
            guard lines.count >= 2, let code = ErrorCode(rawValue: lines[0]) else {
                throw GD2Error(.unavailable, run.transcript)
            }
            throw GD2Error(code, lines.dropFirst().joined(separator: "\n"))
        }
        return Array(run.output.utf8)
    }

    private static func write(_ bytes: [UInt8], to file: String) throws(GD2Error) {
        let descriptor = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        let isWritten =
            descriptor >= 0 && Glibc.write(descriptor, bytes, bytes.count) == bytes.count
        let why = String(cString: strerror(errno))
        if descriptor >= 0 { close(descriptor) }
        guard !isWritten else { return }
        unlink(file)
        throw GD2Error(.unavailable, "cannot write \(file): \(why)")
    }
}
