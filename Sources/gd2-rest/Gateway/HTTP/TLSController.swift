import EventLoops
import FoundationEssentials
import Logging
import NIOSSL
import RESTControl
import ServiceLifecycle
import Synchronization

/// Holds the TLS configuration for new connections. Checks it every minute, on a reload, and when
/// the CA, the node's addresses or the clock change.
final class TLSController: Service {
    private struct State {
        var settings: RESTConfiguration
        var certificate: ServerCertificate
        var isPublished = false
    }

    private let state: Mutex<State>
    private let node: HTTPSNode
    private let log: Logger
    private let checks = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(_ settings: RESTConfiguration, node: HTTPSNode, log: Logger) throws {
        let first = try ServerCertificate(settings, node: node, renews: false)
        state = Mutex(State(settings: settings, certificate: first))
        self.node = node
        self.log = log
    }

    var configuration: TLSConfiguration { state.withLock { $0.certificate.tls } }
    var isRequired: Bool { state.withLock { $0.settings.requireHttps } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.node.watch { self.requestCheck() } }
                group.addTask { await self.requestChecksRegularly() }
                group.addTask { await offEventLoops { await self.runChecks() } }
            }
        }
    }

    func reload(_ settings: RESTConfiguration) {
        state.withLock { $0.settings = settings }
        requestCheck()
    }

    private func requestCheck() { checks.continuation.yield() }

    private func requestChecksRegularly() async {
        while !Task.isCancelled {
            let began = Date()
            requestCheck()
            try? await Tick.next(every: Limits.clockCheckEvery, skipping: .max) {
                abs(Date().timeIntervalSince(began)) < Limits.certificateCheckSeconds
                    && self.state.withLock { $0.isPublished }
            }
        }
    }

    private func runChecks() async {
        var loadFailure: String?
        var isFailing = false
        for await _ in checks.stream {
            do {
                try refresh()
                loadFailure = nil
            } catch {
                // The previous certificate stays in use.
                if loadFailure != "\(error)" {
                    log.error("failed to load the TLS certificate", metadata: ["error": "\(error)"])
                }
                loadFailure = "\(error)"
            }
            do {
                let report = state.withLock { $0.certificate.report }
                try await node.publish(report)
                isFailing = false
            } catch {
                if !isFailing, !Task.isCancelled {
                    log.warning("failed to save the HTTPS state", metadata: ["error": "\(error)"])
                }
                isFailing = true
            }
            state.withLock { [isFailing] in $0.isPublished = !isFailing }
        }
    }

    private func refresh() throws {
        let old = state.withLock { $0 }
        let new = try ServerCertificate(old.settings, node: node, renews: true)
        // Rejects a key that does not match, as when only one of the files has been replaced yet.
        if !new.tls.bestEffortEquals(old.certificate.tls) {
            _ = try NIOSSLContext(configuration: new.tls)
        }
        state.withLock { $0.certificate = new }
        let summary = new.report.certificate
        guard summary != old.certificate.report.certificate else { return }
        log.info("HTTPS certificate changed", metadata: ["fingerprint": "\(summary.fingerprint)"])
    }
}
