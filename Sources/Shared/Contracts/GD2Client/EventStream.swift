import AsyncHTTPClient
import Formats
import FoundationEssentials
import GD2Error
import NIOCore
import NIOHTTP1
public import RESTAPI

public enum EventUpdate: Sendable {
    case event(EventInfo)
    /// Some requested events are no longer retained. All retained events follow.
    case lost
    /// A heartbeat, sent when the stream opens and then every 15 seconds while it is idle.
    case pulse
}

@available(*, deprecated, renamed: "EventUpdate")
public typealias EventNews = EventUpdate

extension APIClient {
    /// Calls `body` with each event after `last`, or with future events if `last` is nil. Resumes
    /// without a gap when gd2-rest restarts. Never returns, and throws only errors that a retry
    /// would not fix.
    public func followEvents(
        after last: String?, _ body: (EventUpdate) async throws -> Void
    ) async throws {
        var last = last
        var next: String?
        var hasAnswered = false
        while true {
            do {
                try await readStream(API.eventsStream().path, after: last) { line in
                    hasAnswered = true
                    if line.hasPrefix("id: ") { next = String(line.dropFirst("id: ".count)) }
                    // Advance only after a complete event, so that a partial one is sent again.
                    if line.isEmpty { last = next ?? last }
                    if line == ":" { return try await body(.pulse) }
                    if line == "event: lost" { return try await body(.lost) }
                    guard line.hasPrefix("data: {\"") else { return }
                    let json = Array(line.utf8.dropFirst("data: ".utf8.count))
                    let event = try Self.decode(EventInfo.self, json)
                    try await body(.event(event))
                    last = event.id
                }
            } catch let error as GD2Error where error.code != .unavailable || !hasAnswered {
                throw error
            } catch is GD2Error {}
            try await Task.sleep(for: .seconds(1))
        }
    }

    private func readStream(
        _ path: String, after last: String?, _ body: (String) async throws -> Void
    ) async throws {
        var request = try await self.request("GET", path)
        if let last { request.headers.add(name: "Last-Event-ID", value: last) }
        let response = try await start(request)
        guard response.status == .ok else {
            let text = try? await response.body.collect(upTo: 1 << 20)
            throw Self.failure(
                Int(response.status.code), Array((text ?? ByteBuffer()).readableBytesView),
                isMissingSecret: isMissingSecret)
        }
        var rest: [UInt8] = []
        var failure: (any Error)?
        do {
            for try await part in response.body {
                rest += part.readableBytesView
                while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
                    let line = String(String(decoding: rest[..<end], as: UTF8.self).allLines[0])
                    rest.removeFirst(end + 1)
                    do { try await body(line) } catch {
                        failure = error
                        throw error
                    }
                }
            }
        } catch {
            // Treat a broken connection like a shutdown of gd2-rest.
            try Task.checkCancellation()
            if let failure { throw failure }
        }
    }
}
