import FoundationEssentials
import HummingbirdCore
import HummingbirdTLS
import Logging
import NIOSSL
import RESTControl
import ServiceLifecycle
import Synchronization

/// Holds the TLS configuration for new connections. Rebuilds it on a reload, and before the
/// self-signed certificate expires.
final class TLSController: Service {
    private let state: Mutex<TLSConfiguration>
    private let certificate: Mutex<ServerCertificate>
    private let host = ProcessInfo.processInfo.hostName
    private let log: Logger

    init(_ configuration: RESTConfiguration, log: Logger) throws {
        let first = ServerCertificate(configuration: configuration)
        state = Mutex(try first.tls(now: Date(), hostName: host))
        certificate = Mutex(first)
        self.log = log
    }

    var configuration: TLSConfiguration { state.withLock(\.self) }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: Limits.certificateCheckEvery)) != nil {
                self.refresh()
            }
        }
    }

    func reload(_ configuration: RESTConfiguration) {
        certificate.withLock { $0 = ServerCertificate(configuration: configuration) }
        refresh()
    }

    private func refresh() {
        let source = certificate.withLock(\.self)
        do {
            let new = try source.tls(now: Date(), hostName: host)
            state.withLock { $0 = new }
        } catch {
            // The previous certificate stays in use.
            log.error("failed to load the TLS certificate", metadata: ["error": "\(error)"])
        }
    }
}
