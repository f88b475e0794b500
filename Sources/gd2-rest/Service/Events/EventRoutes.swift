import FoundationEssentials
import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI

/// What happened, as a list and as a stream.
struct EventRoutes: Sendable {
    let log: EventLog

    var listed: [ListedRoute] {
        [
            .get("EventsList", "/v1/events", query: [.text("after")]) { request, context in
                let grant = context.caller.grant
                guard let id = request.uri.queryParameters["after"] else {
                    _ = await log.end()
                    let found = log.events(after: EventLog.Place()).events.filter(grant.covers)
                    return Array(found.suffix(Limits.eventsListed))
                }
                guard let place = try await log.place(after: String(id)) else {
                    throw Self.unknown(id)
                }
                // A reader that goes on from one wants those that follow it, not the newest.
                return Array(
                    log.events(after: place).events.filter(grant.covers).prefix(Limits.eventsListed)
                )
            },
            ListedRoute(
                name: "EventsStream", method: .get, path: "/v1/events/stream",
                response: EventInfo.self, isStream: true, waits: false
            ) { request, context in
                let last = Self.lastEvent.flatMap { request.headers[$0] }
                return try await stream(after: last, context)
            },
        ]
    }

    private static let lastEvent = HTTPField.Name("Last-Event-ID")

    private static func unknown(_ id: Substring) -> GD2Error {
        GD2Error(.notFound, "event \(id) is not kept any more: leave out \"after\"")
    }

    /// Server-sent events (https://html.spec.whatwg.org/multipage/server-sent-events.html). Without
    /// a last event it begins with what happens next.
    private func stream(after last: String?, _ context: RESTContext) async throws(GD2Error)
        -> Response
    {
        var headers: HTTPFields = [
            .contentType: "text/event-stream; charset=UTF-8", .cacheControl: "no-store",
        ]
        // nginx would hold events back.
        if let buffering = HTTPField.Name("X-Accel-Buffering") { headers[buffering] = "no" }
        var start: EventLog.Place?
        if let last { start = try await log.place(after: last) } else { start = await log.end() }
        let first = start
        let body = ResponseBody { writer in
            if first == nil {
                try await writer.write(ByteBuffer(string: "event: lost\ndata: {}\n\n"))
            }
            // Sets the last event without being one: who reconnects before the first goes on here.
            if last == nil, let id = first?.last {
                try await writer.write(ByteBuffer(string: "id: \(id)\n\n"))
            }
            var place = first ?? EventLog.Place()
            for await _ in log.news() {
                let (events, next) = log.events(after: place)
                place = next
                let grant = try await context.currentGrant?() ?? context.caller.grant
                try await writer.write(try Self.text(events.filter(grant.covers)))
            }
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: headers, body: body)
    }

    /// A comment where there are none: it says that the connection lives.
    private static func text(_ events: [EventInfo]) throws -> ByteBuffer {
        guard !events.isEmpty else { return ByteBuffer(string: ":\n\n") }
        var text = ByteBuffer()
        for event in events {
            text.writeString("id: \(event.id)\ndata: ")
            var json = try Response.encode(event)
            text.writeBuffer(&json)
            text.writeString("\n\n")
        }
        return text
    }
}
