import FoundationEssentials
import GD2Error
import NIOCore
import RESTAPI

/// Serves events as a list and as a stream.
struct EventRoutes: Sendable {
    let log: EventLog

    var listed: [RouteHandler] {
        [
            .read(API.eventsList) { call in
                let isWanted = try Self.filter(call)
                let limit = min(try Page(call).limit ?? .max, Limits.eventsListed)
                guard let id = call.query["after"] else {
                    _ = await log.end()
                    let found = log.events(after: EventLog.Place()).events.filter(isWanted)
                    return Array(found.suffix(limit))
                }
                guard let place = try await log.place(after: id) else {
                    throw Self.unknown(id)
                }
                // A reader that resumes from an event needs the next events, not the newest ones.
                return Array(log.events(after: place).events.filter(isWanted).prefix(limit))
            },
            .reply(API.eventsStream, waits: false) { call in
                Reply(body: .events(try await stream(for: call)))
            },
        ]
    }

    private static func filter(_ call: APICall) throws -> (EventInfo) -> Bool {
        // Timestamps in the same format sort by time.
        let style = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        let since = try call.time("since")?.formatted(style)
        let until = try call.time("until")?.formatted(style)
        let (grant, volume) = (call.caller.grant, call.query["volume"])
        return { event in
            grant.covers(event) && volume.map(event.concerns) != false
                && event.timestamp >= since ?? "" && until.map { event.timestamp < $0 } != false
        }
    }

    private static func unknown(_ id: String) -> GD2Error {
        GD2Error(
            .notFound, "event \(id) is no longer available; retry without the \"after\" parameter")
    }

    /// Streams server-sent events (https://html.spec.whatwg.org/multipage/server-sent-events.html).
    /// Without a last event ID, the stream starts with the next event.
    private func stream(for call: APICall) async throws(GD2Error) -> RouteResponse.Producer {
        let last = call.lastEventID
        var start: EventLog.Place?
        if let last { start = try await log.place(after: last) } else { start = await log.end() }
        let first = start
        return { write in
            if first == nil {
                try await write(ByteBuffer(string: "event: lost\ndata: {}\n\n"))
            }
            // Send an ID without an event, so a client that reconnects early resumes from here.
            if last == nil, let id = first?.last {
                try await write(ByteBuffer(string: "id: \(id)\n\n"))
            }
            var place = first ?? EventLog.Place()
            for await _ in log.changes() {
                let (events, next) = log.events(after: place)
                place = next
                let grant = try await call.currentGrant?() ?? call.caller.grant
                try await write(try Self.text(events.filter(grant.covers)))
            }
        }
    }

    /// Encodes `events`. If there are none, returns a comment as a keepalive.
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
