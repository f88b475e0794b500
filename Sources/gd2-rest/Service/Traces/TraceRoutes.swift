import FoundationEssentials
import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror
import Traces

/// GD2's routes that switch tracing on and off.
struct TraceRoutes: Sendable {
    let local: LocalStore
    private static let path = "/v1/tracemgmt"
    private static let isOff = GD2Error(.notFound, "tracing is off: see glustercli trace enable")

    var listed: [ListedRoute] {
        [
            .get("TraceStatus", Self.path) { _, _ in Self.info(StoredTracing(local.mirror.view)) },
            change("TraceEnable", Self.path, .created) { old, body in
                guard old == nil else {
                    throw GD2Error(.conflict, "tracing is on already: use glustercli trace update")
                }
                return try Self.applying(body, to: StoredTracing(url: "", fraction: 1))
            },
            change("TraceUpdate", Self.path + "/update", .ok) { old, body in
                guard let old else { throw Self.isOff }
                return try Self.applying(body, to: old)
            },
            ListedRoute(name: "TraceDisable", method: .delete, path: Self.path, success: [204]) {
                _, _ in
                try await local.update(at: \.tracing, Self.disabling)
                return Response(status: .noContent)
            }.keptAround().planned { _, _ in
                Self.plan(try await local.update(at: \.tracing, isDryRun: true, Self.disabling))
            },
        ]
    }

    /// glustercli may have no way to the collector, so it leaves its span here. That changes
    /// nothing: any user may do it, and it is not audited.
    static func takeSpan(_ request: Request) async throws -> Response {
        let json = try? await request.body.collect(upTo: Limits.spanBytes)
        guard let json,
            let body = try? JSONDecoder().decode(
                CommandSpanReq.self, from: Data(json.readableBytesView)),
            let context = TraceContext(header: body.span)
        else {
            throw GD2Error(.invalid, "the body must be a span of at most \(Limits.spanBytes) bytes")
        }
        var span = Span(body.name, below: body.parent.flatMap(TraceContext.init(header:)))
        (span.context, span.program, span.endNs) = (context, "glustercli", span.startNs)
        span.startNs -= Int64(body.microseconds) * 1_000
        SpanQueue.shared.add(span)
        return Response(status: .noContent)
    }

    private func change(
        _ name: String, _ path: String, _ status: HTTPResponse.Status,
        _ apply: @escaping @Sendable (StoredTracing?, TraceSettings) throws -> StoredTracing
    ) -> ListedRoute {
        ListedRoute(
            name: name, method: .post, path: path, request: TraceSettings.self,
            response: TraceSettings.self, success: [status.code]
        ) { request, _ in
            let body = try await request.value(TraceSettings.self)
            let changed = try await local.update(at: \.tracing) { try apply($0, body) }
            return try Response.json(Self.info(changed.new), status: status)
        }.keptAround().planned { request, _ in
            let body = try await request.value(TraceSettings.self)
            return Self.plan(
                try await local.update(at: \.tracing, isDryRun: true) { try apply($0, body) })
        }
    }

    private static func disabling(_ old: StoredTracing?) throws -> StoredTracing? {
        guard old != nil else { throw isOff }
        return nil
    }

    /// Absent and empty fields stay as they are.
    private static func applying(_ body: TraceSettings, to old: StoredTracing) throws(GD2Error)
        -> StoredTracing
    {
        let text = body.endpoint.flatMap { $0.isEmpty ? nil : $0 } ?? old.url
        var parts = URLComponents(string: text.filter { !$0.isWhitespace }) ?? URLComponents()
        if parts.path.count <= 1 { parts.path = "/v1/traces" }
        guard ["http", "https"].contains(parts.scheme?.lowercased()), parts.host?.isEmpty == false,
            parts.user == nil, text.utf8.count <= Limits.webhookFieldBytes, let url = parts.string
        else {
            throw GD2Error(.invalid, "\"\(text)\" must be a collector's URL, like http://HOST:4318")
        }
        let fractions: [Int: Double] = [0: 0, 1: 1, 2: body.fraction ?? old.fraction]
        guard let fraction = fractions[body.sampler ?? 2], (0...1).contains(fraction) else {
            throw GD2Error(.invalid, "the fraction must be from 0 to 1, and the sampler 0, 1 or 2")
        }
        return StoredTracing(url: url, fraction: fraction)
    }

    private static func info(_ stored: StoredTracing?) -> TraceSettings {
        var info = TraceSettings(endpoint: stored?.url, fraction: stored?.fraction)
        info.status = stored == nil ? "disabled" : "enabled"
        return info
    }

    private static func plan(_ change: (old: StoredTracing?, new: StoredTracing?)) -> DryRunInfo {
        let text =
            change.new.map { "traces would go to \($0.url), fraction \($0.fraction)" }
            ?? "tracing would be off"
        return DryRunInfo(
            changes: change.old == change.new ? [] : [PendingChange(.set, "tracing", text)])
    }
}
