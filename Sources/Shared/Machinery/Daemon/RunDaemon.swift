public import ArgumentParser
import CLinux
import CoreMetrics
import FoundationEssentials
import Glibc
public import GlusterModel
public import Logging
import Metrics
import NIOCore
public import ServiceLifecycle
import Synchronization
import UnixSignals

/// The flags of every daemon.
public struct DaemonOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("Configuration file (default /etc/gd2/PROGRAM.toml).", valueName: "file")
    )
    public var config: String?

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Override a setting. Takes precedence over the environment and the configuration "
                + "file. Can be repeated.",
            valueName: "key=value"))
    public var assignments: [String] = []

    @Flag(help: "Check the configuration, print any problems, and exit.")
    public var checkConfig = false

    @Flag(help: "Print every setting with its description and value as TOML, and exit.")
    public var showConfig = false

    public init() {}

    /// The closing text of every daemon's help.
    public static func discussion(of program: String, example: String) -> String {
        """
        Example: \(example)
        Settings: run \(program) --show-config, or see gd2.toml(5).
        Exit status: 0 clean shutdown, 1 failure, 64 usage error, 78 configuration error.
        """
    }
}

/// The inputs for creating a daemon's services.
public struct DaemonContext<Configuration: DaemonConfiguration>: Sendable {
    public let configuration: Configuration
    public let log: Logger
    /// New at every start of the process.
    public let incarnation: IncarnationID
    /// Nil with `--config`, where the administrator chooses the file names.
    public fileprivate(set) var configurationDirectory: ConfigurationDirectory?
    private let process: DaemonProcess<Configuration>

    init(_ configuration: Configuration, _ log: Logger, _ process: DaemonProcess<Configuration>) {
        self.configuration = configuration
        self.log = log
        self.process = process
        var generator = SystemRandomNumberGenerator()
        incarnation = IncarnationID(using: &generator)
    }

    /// A listening, non-blocking descriptor: systemd's socket of that FileDescriptorName, or one of
    /// our own. The caller owns it.
    public func listener(_ name: String, or address: ListenerAddress) throws -> Int32 {
        try process.state.withLock { try $0.listeners.take(name, or: address) }
    }

    /// Adds Prometheus text to each scrape. `body` runs on an event loop, so it must not block.
    public func onScrape(_ body: @escaping @Sendable () -> String) {
        process.registry.collectors.withLock { $0.append(body) }
    }

    /// Adds a section to the program's state dump. It must hold no secret.
    public func onDump(_ section: String, _ lines: @escaping @Sendable () async -> [String]) {
        process.state.withLock { $0.sections[section] = lines }
    }

    /// Calls `body` with the new configuration after each SIGHUP.
    public func onReload(_ body: @escaping @Sendable (Configuration) -> Void) {
        process.state.withLock { $0.reloaders.append(body) }
    }
}

final class DaemonProcess<Configuration: DaemonConfiguration>: Sendable {
    struct State {
        var listeners: Listeners
        var sections: [String: @Sendable () async -> [String]] = [:]
        var reloaders: [@Sendable (Configuration) -> Void] = []
    }
    let state: Mutex<State>
    let registry: PrometheusRegistry

    init(listeners: Listeners, registry: PrometheusRegistry) {
        state = Mutex(State(listeners: listeners))
        self.registry = registry
    }

    func dump() async -> String {
        var text = "[process]\nversion \(suiteVersion)\npid \(getpid())\n"
        for (name, lines) in state.withLock({ $0.sections }).sorted(by: { $0.key < $1.key }) {
            text += await "\n[\(name)]\n" + lines().sorted().map { $0 + "\n" }.joined()
        }
        return text + "\n[metrics]\n" + registry.text()
    }
}

/// Runs a daemon: reads its configuration, sets up logging, keeps only `capabilities`, creates the
/// services, notifies systemd, reloads on SIGHUP, and shuts down gracefully on SIGTERM or SIGINT.
/// Returns when the services have finished. Exits with 78 (EX_CONFIG) for an invalid configuration
/// and with 1 for any other failure.
public func runDaemon<Configuration: DaemonConfiguration>(
    _ name: String, _ options: DaemonOptions, _: Configuration.Type,
    capabilities: [String] = [],
    services: (DaemonContext<Configuration>) async throws -> [any Service]
) async {
    let onlyNeeded = Capabilities.keepOnly(capabilities)
    signal(SIGPIPE, SIG_IGN)
    NIOSingletons.groupLoopCountSuggestion = Limits.eventLoops
    // Return large allocations to the kernel when they are freed (mallopt(3)). Otherwise the first
    // one raises the threshold, and later ones fragment the heap permanently.
    mallopt(M_MMAP_THRESHOLD, 256 << 10)
    FileLimit.raise()
    let environment = ProcessInfo.processInfo.environment
    let directory = ConfigurationDirectory()
    let reader = ConfigurationReader(
        file: options.config ?? "\(directory.path)/\(name).toml",
        fileIsRequired: options.config != nil,
        environment: environment, assignments: options.assignments)
    let (configuration, common): (Configuration, CommonSettings)
    do { (configuration, common) = try reader.read(Configuration.self) } catch {
        writeText(Redaction.text("\(error)\n"), to: STDERR_FILENO)
        exit(EX_CONFIG)
    }
    // With --config, the administrator chooses the file names.
    let ignored = IgnoredInput(
        files: options.config == nil ? directory.unreadFiles() : [],
        variables: reader.ignoredVariables(for: configuration),
        unknownVariables: reader.unknownVariables(for: configuration))
    if options.checkConfig || options.showConfig { writeText(ignored.text, to: STDERR_FILENO) }
    if options.checkConfig { return }
    if options.showConfig {
        writeText(ConfigurationText(configuration, common).text, to: STDOUT_FILENO)
        return
    }

    let level = SharedLevel(Logger.Level(rawValue: common.logLevel) ?? .info)
    let toJournal = stderrIsJournal()
    LoggingSystem.bootstrap { LogOutput(label: $0, level: level, toJournal: toJournal) }
    let registry = PrometheusRegistry()
    MetricsSystem.bootstrap(registry)
    Gauge(label: "gd2_build_info", dimensions: [("version", suiteVersion), ("program", name)])
        .record(1)
    let log = Logger(label: name)
    if !onlyNeeded { log.warning("failed to drop capabilities") }
    ignored.report(to: log)
    do {
        try FileLimit.check()
        let process = DaemonProcess<Configuration>(listeners: .fromSystemd(), registry: registry)
        var context = DaemonContext(configuration, log, process)
        if options.config == nil { context.configurationDirectory = directory }
        var all = try await services(context)
        if let metrics = try metricsServer(context, common, process) {
            all.append(metrics)
        }
        all.append(
            Reloading(log: log) {
                let (configuration, common) = try reader.read(Configuration.self)
                level.value = Logger.Level(rawValue: common.logLevel) ?? .info
                for body in process.state.withLock({ $0.reloaders }) { body(configuration) }
            })
        all.append(Readiness(log: log, stopTimeoutSeconds: common.stopTimeoutSeconds))
        try await run(all, log)
        log.info("stopped")
    } catch {
        log.error("exiting after a fatal error", metadata: ["error": "\(error)"])
        exit(EXIT_FAILURE)
    }
}

private func run(_ services: [any Service], _ log: Logger) async throws {
    var quiet = log
    quiet.logLevel = log.logLevel
    let group = ServiceGroup(
        configuration: .init(
            // Without a name, the library would print all that a service holds.
            services: services.map { .init(service: $0, serviceName: "\(type(of: $0))") },
            gracefulShutdownSignals: [.sigterm, .sigint], logger: quiet))
    try await group.run()
}

private func metricsServer<Configuration>(
    _ context: DaemonContext<Configuration>, _ common: CommonSettings,
    _ process: DaemonProcess<Configuration>
) throws -> MetricsServer? {
    let passed = process.state.withLock { $0.listeners.has("metrics") }
    guard passed || !common.metricsSocket.isEmpty else { return nil }
    let descriptor = try context.listener(
        "metrics", or: .unix(path: common.metricsSocket, mode: 0o660))
    return MetricsServer(descriptor: descriptor, registry: process.registry, log: context.log) {
        await process.dump()
    }
}

/// Writes directly to a descriptor, for output before logging is set up.
private func writeText(_ text: String, to descriptor: Int32) {
    let bytes = Array(text.utf8)
    bytes.withUnsafeBytes { _ = write(descriptor, $0.baseAddress, $0.count) }
}
