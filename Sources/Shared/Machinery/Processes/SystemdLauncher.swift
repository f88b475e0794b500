import CSystemd
import Glibc
import NIOPosix

/// Starts processes as transient units of systemd in `gluster-bricks.slice`: outside of this
/// program's own unit, so that its restart leaves them alone.
public struct SystemdLauncher: ProcessLauncher {
    private static let pidWaitMs = 3_000
    private static let pidPollMs = 2
    private static let startsAtOnce = 4
    private let threads: NIOThreadPool

    /// Whether systemd runs this host (sd_booted(3)).
    public static var isAvailable: Bool { sd_booted() > 0 }

    public init() {
        // sd-bus blocks, and a connection belongs to one thread: each call has its own.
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

    /// Returns when the process is in the scope: systemd only takes the order before it answers.
    private static func move(_ process: KeptProcess) throws(ProcessError) {
        try SystemdBus().call("StartTransientUnit", unless: "UnitExists") { $0.write(process) }
        for _ in 0..<(pidWaitMs / pidPollMs) {
            guard let groups = ProcFile.contents(of: "/proc/\(process.pid)/cgroup") else {
                throw .noProcess
            }
            if String(decoding: groups, as: UTF8.self).contains("/" + process.scope) { return }
            usleep(UInt32(pidPollMs) * 1_000)
        }
        throw .systemd("process \(process.pid) does not get into \(process.scope)")
    }

    private static func start(_ spec: ProcessSpec) throws(ProcessError) -> Int32 {
        // Of a program that is missing systemd would say only that the unit has ended.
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
            throw .systemd("no path for \(unit)")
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
            // A unit that has ended is unloaded at once.
            guard code >= 0 else { throw .noProcess }
            if pid > 0 { return Int32(pid) }
            usleep(UInt32(pidPollMs) * 1_000)
        }
        throw .noProcess
    }
}

/// Writes the arguments of StartTransientUnit (org.freedesktop.systemd1(5)).
extension SystemdMessage {
    /// A unit takes no descriptor of that number (systemd 252): a shell opens one and becomes the
    /// program (``LargeTable``).
    private static let shell = "/bin/bash"
    /// `-p`: nothing of the environment is run.
    private static let shellWords = [
        "bash", "-p", "-c", "exec \(LargeTable.descriptor)</dev/null; exec \"$@\"", "bash",
    ]
    /// What glusterfsd and glusterfs end with when they are told to.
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
        // At a shutdown clients see their connections closed while there is a network.
        list("After", ["network.target"])
        if !spec.directories.isEmpty { list("RequiresMountsFor", spec.directories) }
        limit("LimitNOFILE", 1_048_576)
        succeeding(with: Self.orderlyStatus)
        executable(spec)
        close()
        open("a", "(sa(sv))")
        close()
    }

    /// A scope takes processes that run (systemd.scope(5)).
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

    /// A unit that runs takes no further dependencies, so one without a process stands between it
    /// and the disk. It ends with the other.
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

    /// Not by ExecStartEx, which could leave a `$` alone: systemd 252 writes that name into the
    /// unit's file, doesn't know it when it reloads, and forgets what the unit depends on.
    private func executable(_ spec: ProcessSpec) {
        open("r", "sv")
        text("ExecStart")
        open("v", "a(sasb)")
        open("a", "(sasb)")
        open("r", "sasb")
        text(Self.shell)
        open("a", "s")
        for word in Self.shellWords + [spec.executable] + spec.arguments {
            text(Self.literal(word))
        }
        close()
        // Whether a failure is ignored.
        var no: Int32 = 0
        sd_bus_message_append_basic(message, Self.letter("b"), &no)
        for _ in 0..<4 { close() }
    }

    /// systemd replaces variables (systemd.service(5), "Command lines").
    static func literal(_ word: String) -> String {
        word.split(separator: "$", omittingEmptySubsequences: false).joined(separator: "$$")
    }
}
