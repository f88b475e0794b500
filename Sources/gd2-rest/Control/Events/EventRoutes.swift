import GD2Error
import NIOCore
import RESTAPI

/// What happened, as a list and as a stream.
struct EventRoutes: Sendable {
    let log: EventLog

    var listed: [RouteHandler] {
        [
            .read(API.eventsList) { call in
                let grant = call.caller.grant
                guard let id = call.query["after"] else {
                    _ = await log.end()
                    let found = log.events(after: EventLog.Place()).events.filter(grant.covers)
                    return Array(found.suffix(Limits.eventsListed))
                }
                guard let place = try await log.place(after: id) else {
                    throw Self.unknown(id)
                }
                // A reader that goes on from one wants those that follow it, not the newest.
                return Array(
                    log.events(after: place).events.filter(grant.covers).prefix(Limits.eventsListed)
                )
            },
            .reply(API.eventsStream, waits: false) { call in
                Reply(body: .events(try await stream(for: call)))
            },
        ]
    }

    private static func unknown(_ id: String) -> GD2Error {
        GD2Error(.notFound, "event \(id) is not kept any more: leave out \"after\"")
    }

    /// Server-sent events (https://html.spec.whatwg.org/multipage/server-sent-events.html). Without
    /// a last event it begins with what happens next.
    private func stream(for call: APICall) async throws(GD2Error) -> RouteResponse.Producer {
        let last = call.lastEventID
        var start: EventLog.Place?
        if let last { start = try await log.place(after: last) } else { start = await log.end() }
        let first = start
        return { write in
            if first == nil {
                try await write(ByteBuffer(string: "event: lost\ndata: {}\n\n"))
            }
            // Sets the last event without being one: who reconnects before the first goes on here.
            if last == nil, let id = first?.last {
                try await write(ByteBuffer(string: "id: \(id)\n\n"))
            }
            var place = first ?? EventLog.Place()
            for await _ in log.news() {
                let (events, next) = log.events(after: place)
                place = next
                let grant = try await call.currentGrant?() ?? call.caller.grant
                try await write(try Self.text(events.filter(grant.covers)))
            }
        }
    }

    /// A comment where there are none: it says that the connection lives.
    private static func text(_ events: [EventInfo]) throws -> ByteBuffer {
        guard !events.isEmpty else { return ByteBuffer(string: ":\n\n") }
        var text = ByteBuffer()
        for event in events {
            text.writeString("id: \(event.id)\ndata: ")
            var json = try ByteBuffer(json: event)
            text.writeBuffer(&json)
            text.writeString("\n\n")
        }
        return text
    }
}
