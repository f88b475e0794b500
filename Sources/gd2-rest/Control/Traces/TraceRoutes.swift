import FoundationEssentials
import GD2Error
import RESTAPI
package import StoreAPI
package import StoreMirror

/// GD2's routes that enable and disable tracing.
struct TraceRoutes: Sendable {
    let local: LocalStore
    private static let isOff = GD2Error(
        .notFound, "tracing is disabled; enable it with glustercli trace enable")

    var listed: [RouteHandler] {
        [
            .read(API.traceStatus) { _ in Self.info(StoredTracing(local.mirror.view)) },
            change(API.traceEnable) { old, body in
                guard old == nil else {
                    throw GD2Error(
                        .conflict,
                        "tracing is already enabled; change its settings with glustercli trace "
                            + "update"
                    )
                }
                return try Self.applying(body, to: StoredTracing(url: "", fraction: 1))
            },
            change(API.traceUpdate) { old, body in
                guard let old else { throw Self.isOff }
                return try Self.applying(body, to: old)
            },
            .change(API.traceDisable, .around) { _, _ in
                Self.plan(try await local.update(at: \.tracing, isDryRun: true, Self.disabling))
            } answer: { _, _ in
                try await local.update(at: \.tracing, Self.disabling)
            },
        ]
    }

    private func change(
        _ route: APIRoute<Void, TraceSettings, TraceSettings>,
        _ apply: @escaping @Sendable (StoredTracing?, TraceSettings) throws -> StoredTracing
    ) -> RouteHandler {
        .change(route, .around) { body, _ in
            Self.plan(try await local.update(at: \.tracing, isDryRun: true) { try apply($0, body) })
        } answer: { body, _ in
            Self.info(try await local.update(at: \.tracing) { try apply($0, body) }.new)
        }
    }

    private static func disabling(_ old: StoredTracing?) throws -> StoredTracing? {
        guard old != nil else { throw isOff }
        return nil
    }

    /// Omitted and empty fields keep their values.
    private static func applying(_ body: TraceSettings, to old: StoredTracing) throws(GD2Error)
        -> StoredTracing
    {
        let text = body.endpoint.flatMap { $0.isEmpty ? nil : $0 } ?? old.url
        var parts = URLComponents(string: text.filter { !$0.isWhitespace }) ?? URLComponents()
        if parts.path.count <= 1 { parts.path = "/v1/traces" }
        guard ["http", "https"].contains(parts.scheme?.lowercased()), parts.host?.isEmpty == false,
            parts.user == nil, text.utf8.count <= Limits.webhookFieldBytes, let url = parts.string
        else {
            throw GD2Error(
                .invalid,
                "invalid collector URL \"\(text)\": expected a URL such as http://HOST:4318")
        }
        let fractions: [Int: Double] = [0: 0, 1: 1, 2: body.fraction ?? old.fraction]
        guard let fraction = fractions[body.sampler ?? 2], (0...1).contains(fraction) else {
            throw GD2Error(
                .invalid,
                "the sampling fraction must be between 0 and 1, and the sampler must be 0 (trace "
                    + "nothing), 1 (trace everything) or 2 (use the sampling fraction)")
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
            change.new.map {
                "traces would be sent to \($0.url) with a sampling fraction of \($0.fraction)"
            }
            ?? "tracing would be disabled"
        return DryRunInfo(
            changes: change.old == change.new ? [] : [PendingChange(.set, "tracing", text)])
    }
}

extension StoredTracing {
    package init?(_ view: MirrorView) {
        guard let found = view.identity.flatMap({ view.values[$0.keys.tracing] }),
            let settings = try? RecordCoding.decode(Self.self, from: found.value)
        else { return nil }
        self = settings
    }
}
