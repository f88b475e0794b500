import CSystemd
import Glibc
import NIOPosix

/// Starts processes as transient systemd units in `gluster-bricks.slice`. They run outside this
/// program's own unit, so restarting it does not affect them.
public struct SystemdLauncher: ProcessLauncher {
    private static let pidWaitMs = 3_000
    private static let pidPollMs = 2
    private static let startsAtOnce = 4
    private let threads: NIOThreadPool

    /// Whether the system was booted with systemd (sd_booted(3)).
    public static var isAvailable: Bool { sd_booted() > 0 }

    public init() {
        // sd-bus blocks and its connections are not thread-safe, so each call opens its own.
        threads = NIOThreadPool(numberOfThreads: Self.startsAtOnce)
        threads.start()
    }

    public func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32 {
        do {
            return try await threads.runIfActive { try Self.start(spec) }
        } catch let error as ProcessError {
            throw error
        } catch {
            throw .systemd("\(error)")
        }
    }

    public func keep(_ process: KeptProcess) async throws(ProcessError) {
        do {
            try await threads.runIfActive { try Self.move(process) }
        } catch let error as ProcessError {
            throw error
        } catch {
            throw .systemd("\(error)")
        }
    }

    public func end(_ unit: String, before directory: String, disk: String) async {
        try? await threads.runIfActive {
            try SystemdBus().call("StartTransientUnit", unless: "UnitExists") {
                $0.writeOrder(of: unit, before: directory, disk: disk)
            }
        }
    }

    /// Waits until the process is in the scope, because systemd responds as soon as it queues the
    /// job.
    private static func move(_ process: KeptProcess) throws(ProcessError) {
        try SystemdBus().call("StartTransientUnit", unless: "UnitExists") { $0.write(process) }
        for _ in 0..<(pidWaitMs / pidPollMs) {
            guard let groups = ProcFile.contents(of: "/proc/\(process.pid)/cgroup") else {
                throw .noProcess
            }
            if String(decoding: groups, as: UTF8.self).contains("/" + process.scope) { return }
            usleep(UInt32(pidPollMs) * 1_000)
        }
        throw .systemd("timed out moving process \(process.pid) into systemd unit \(process.scope)")
    }

    private static func start(_ spec: ProcessSpec) throws(ProcessError) -> Int32 {
        // For a missing executable, systemd would only report that the unit exited.
        guard access(spec.executable, X_OK) == 0 else {
            throw .failed(call: spec.executable, errno: errno)
        }
        let systemd = try SystemdBus()
        try systemd.call("StartTransientUnit") { $0.write(spec) }
        return try mainPID(of: spec.unit + ".service", systemd.bus)
    }

    private static func mainPID(
        of unit: String, _ bus: OpaquePointer
    ) throws(ProcessError) -> Int32 {
        var path: UnsafeMutablePointer<CChar>?
        guard sd_bus_path_encode("/org/freedesktop/systemd1/unit", unit, &path) >= 0 else {
            throw .systemd("cannot encode the D-Bus path of \(unit)")
        }
        defer { free(path) }
        for _ in 0..<(pidWaitMs / pidPollMs) {
            var pid: UInt32 = 0
            var error = sd_bus_error()
            let code = sd_bus_get_property_trivial(
                bus, SystemdBus.manager, path, "org.freedesktop.systemd1.Service", "MainPID",
                &error,
                CChar(UInt8(ascii: "u")), &pid)
            sd_bus_error_free(&error)
            // systemd unloads a transient unit as soon as it exits.
            guard code >= 0 else { throw .noProcess }
            if pid > 0 { return Int32(pid) }
            usleep(UInt32(pidPollMs) * 1_000)
        }
        throw .noProcess
    }
}

/// Writes the arguments of StartTransientUnit (org.freedesktop.systemd1(5)).
extension SystemdMessage {
    /// systemd 252 cannot pass a descriptor with a given number to a unit, so a shell opens it and
    /// then execs the program (``LargeTable``).
    private static let shell = "/bin/bash"
    /// `-p` prevents bash from running code from the environment.
    private static let shellArguments = [
        "bash", "-p", "-c", "exec \(LargeTable.descriptor)</dev/null; exec \"$@\"", "bash",
    ]
    /// The exit status of glusterfsd and glusterfs after a requested shutdown.
    private static let orderlyStatus: Int32 = 15

    func write(_ spec: ProcessSpec) {
        text(spec.unit + ".service")
        text("fail")
        open("a", "(sv)")
        property("Description", spec.description)
        property("Slice", "gluster-bricks.slice")
        property("Type", "exec")
        property("CollectMode", "inactive-or-failed")
        property("KillMode", "mixed")
        // At shutdown, close client connections while the network is still up.
        list("After", ["network.target"])
        if !spec.directories.isEmpty { list("RequiresMountsFor", spec.directories) }
        limit("LimitNOFILE", 1_048_576)
        succeeding(with: Self.orderlyStatus)
        executable(spec)
        close()
        open("a", "(sa(sv))")
        close()
    }

    /// A scope holds processes that are already running (systemd.scope(5)).
    func write(_ process: KeptProcess) {
        text(process.scope)
        text("fail")
        open("a", "(sv)")
        property("Description", process.description)
        property("Slice", "gluster-bricks.slice")
        property("CollectMode", "inactive-or-failed")
        list("After", ["network.target"])
        list("RequiresMountsFor", process.directories)
        open("r", "sv")
        text("PIDs")
        open("v", "au")
        open("a", "u")
        var pid = UInt32(process.pid)
        sd_bus_message_append_basic(message, Self.letter("u"), &pid)
        for _ in 0..<4 { close() }
        open("a", "(sa(sv))")
        close()
    }

    /// Dependencies cannot be added to a running unit, so a placeholder unit is ordered between it
    /// and the mount. The placeholder stops together with `unit`.
    func writeOrder(of unit: String, before directory: String, disk: String) {
        let spec = ProcessSpec(
            unit: "\(unit)-disk-\(disk)", description: "Keeps \(directory) mounted for \(unit)",
            executable: "/bin/true", arguments: [])
        text(spec.unit + ".service")
        text("fail")
        open("a", "(sv)")
        property("Description", spec.description)
        property("CollectMode", "inactive-or-failed")
        list("Before", [unit + ".service"])
        list("BindsTo", [unit + ".service"])
        list("RequiresMountsFor", [directory])
        open("r", "sv")
        text("RemainAfterExit")
        open("v", "b")
        var yes: Int32 = 1
        sd_bus_message_append_basic(message, Self.letter("b"), &yes)
        for _ in 0..<2 { close() }
        executable(spec)
        close()
        open("a", "(sa(sv))")
        close()
    }

    private func limit(_ name: String, _ value: UInt64) {
        open("r", "sv")
        text(name)
        open("v", "t")
        var value = value
        sd_bus_message_append_basic(message, Self.letter("t"), &value)
        close()
        close()
    }

    private func succeeding(with status: Int32) {
        open("r", "sv")
        text("SuccessExitStatus")
        open("v", "(aiai)")
        open("r", "aiai")
        open("a", "i")
        var status = status
        sd_bus_message_append_basic(message, Self.letter("i"), &status)
        close()
        open("a", "i")
        for _ in 0..<4 { close() }
    }

    /// Avoids ExecStartEx, although it can disable `$` expansion. systemd 252 writes that name to
    /// the unit file, fails to parse it on reload, and loses the unit's dependencies.
    private func executable(_ spec: ProcessSpec) {
        open("r", "sv")
        text("ExecStart")
        open("v", "a(sasb)")
        open("a", "(sasb)")
        open("r", "sasb")
        text(Self.shell)
        open("a", "s")
        for word in Self.shellArguments + [spec.executable] + spec.arguments {
            text(Self.literal(word))
        }
        close()
        // Whether a failure is ignored.
        var no: Int32 = 0
        sd_bus_message_append_basic(message, Self.letter("b"), &no)
        for _ in 0..<4 { close() }
    }

    /// Escapes `$`, because systemd expands variables (systemd.service(5), "Command lines").
    static func literal(_ word: String) -> String {
        word.split(separator: "$", omittingEmptySubsequences: false).joined(separator: "$$")
    }
}
