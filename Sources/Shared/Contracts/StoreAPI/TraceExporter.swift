import FoundationEssentials
import GD2Error
import GlusterModel
public import Logging
public import ServiceLifecycle
import Traces

/// Sends this program's spans to the cluster's collector, through gd2-store and gd2-sender.
/// It sleeps while there are none. Spans that can't be sent are dropped.
public struct TraceExporter: Service {
    private let store: StoreClient
    private let program: String
    private let log: Logger

    public init(store: StoreClient, program: String, log: Logger) {
        self.store = store
        self.program = program
        self.log = log
    }

    public func run() async throws {
        await cancelWhenGracefulShutdown {
            var hasFailed = false
            for await _ in SpanQueue.shared.arrivals {
                guard (try? await Task.sleep(for: Limits.spansGathered)) != nil else { return }
                let spans = SpanQueue.shared.take()
                if spans.isEmpty { continue }
                do {
                    try await export(spans)
                    hasFailed = false
                } catch {
                    if !hasFailed {
                        log.warning("failed to export traces", metadata: ["error": "\(error)"])
                    }
                    hasFailed = true
                }
            }
        }
    }

    private func export(_ spans: [Span]) async throws {
        guard let found = try await store.get(store.identity().keys.tracing) else { return }
        let url = try RecordCoding.decode(StoredTracing.self, from: found.value).url
        let json = try JSONEncoder().encode(
            OTLP.request(spans, program: program, host: ProcessInfo.processInfo.hostName))
        let status = try await ClusterClient(store).send(
            WebhookPost(
                url: url, headers: ["Content-Type": "application/json"],
                body: String(decoding: json, as: UTF8.self)))
        guard (200..<300).contains(status) else {
            throw GD2Error(.unavailable, "\(url) returned HTTP status \(status)")
        }
    }
}
