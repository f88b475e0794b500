import CSystemd
import Glibc
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle
import UnixSignals

/// Notifies systemd that the daemon is ready, alive and stopping (sd_notify(3)), and exits if a
/// graceful shutdown times out.
struct Readiness: Service {
    let log: Logger
    let stopTimeoutSeconds: Int

    func run() async throws {
        sd_notify(0, "READY=1")
        log.info("ready")
        let (seconds, stop) = (Int64(stopTimeoutSeconds), log)
        try await withGracefulShutdownHandler {
            try await cancelWhenGracefulShutdown { try await self.feedWatchdog() }
        } onGracefulShutdown: {
            sd_notify(0, "STOPPING=1")
            MultiThreadedEventLoopGroup.singleton.next().scheduleTask(in: .seconds(seconds)) {
                stop.info(
                    "shutdown timed out, closing connections", metadata: ["after": "\(seconds) s"])
                _exit(0)
            }
        }
    }

    /// Notifies the watchdog only while the event loop is responsive.
    private func feedWatchdog() async throws {
        var microseconds: UInt64 = 0
        let enabled = sd_watchdog_enabled(0, &microseconds) > 0
        let pause = Duration.microseconds(
            enabled ? Int64(microseconds) / Int64(Limits.watchdogFraction) : 3_600_000_000)
        do {
            while true {
                try await Task.sleep(for: pause)
                try await MultiThreadedEventLoopGroup.singleton.next().submit {}.get()
                if enabled { sd_notify(0, "WATCHDOG=1") }
            }
        } catch is CancellationError {}
    }
}

/// Reloads the configuration on SIGHUP. An invalid configuration is logged and ignored.
struct Reloading: Service {
    let log: Logger
    let reload: @Sendable () throws -> Void

    func run() async throws {
        await cancelWhenGracefulShutdown {
            for await _ in await UnixSignalsSequence(trapping: .sighup) {
                var now = timespec()
                clock_gettime(CLOCK_MONOTONIC, &now)
                sd_notify(
                    0, "RELOADING=1\nMONOTONIC_USEC=\(now.tv_sec * 1_000_000 + now.tv_nsec / 1_000)"
                )
                do {
                    try reload()
                    log.notice("configuration reloaded")
                } catch {
                    log.error(
                        "failed to reload the configuration, keeping the previous one",
                        metadata: ["error": "\(error)"])
                }
                sd_notify(0, "READY=1")
            }
        }
    }
}
