import EventLoops
import Formats
import NIOCore
import RESTAPI
import StoreMirror

/// `GET /metrics` and `GET /statedump` for all daemons on this node. No other node is queried.
struct MetricsRoute: Sendable {
    let cluster: ClusterAccess
    /// The directory that contains the daemons' metrics sockets.
    let directory: String
    let programs: any LocalPrograms

    func listed(events: EventLog, credentials: CredentialHealth) -> [RouteHandler] {
        [
            .reply(API.metrics) { _ in
                let text = await offEventLoops { () -> String in
                    await self.text(events, credentials)
                }
                let type = "text/plain; version=0.0.4; charset=utf-8"
                return Reply(body: .other(ByteBuffer(string: text), mediaType: type))
            },
            .read(API.statedump) { _ in
                await Dictionary(
                    uniqueKeysWithValues: read("/statedump").map {
                        ($0, $1 ?? "not responding\n")
                    })
            },
        ]
    }

    private func text(_ events: EventLog, _ credentials: CredentialHealth) async -> String {
        async let expiries = credentials.samples()
        let programs = await read("/metrics")
        let own = ClusterMetrics(
            state: cluster.reader.current, view: cluster.mirror.view, health: events.announcedHealth
        )
        let samples: [MetricSample] = await expiries + own.samples
        var all = MetricText(
            samples
                + programs.map { MetricSample("gd2_program_up", $1 != nil, ["program": $0]) })
        for case (_, let text?) in programs { all.merge(text) }
        return all.text
    }

    /// Returns each daemon's response, or nil for a daemon that is not responding.
    private func read(_ path: String) async -> [(String, String?)] {
        await withTaskGroup(of: (String, String?).self) { group in
            for name in ["store", "rest", "pmap", "brickd"] {
                group.addTask { ("gd2-\(name)", await read(path, of: name)) }
            }
            return await group.reduce(into: [(String, String?)]()) { $0.append($1) }.sorted {
                $0.0 < $1.0
            }
        }
    }

    private func read(_ path: String, of name: String) async -> String? {
        let answer = await firstAnswer(within: Limits.scrapeWait) {
            try? await programs.get(path, on: "\(directory)/\(name)-metrics.sock")
        }
        return answer.flatMap { $0.status == 200 ? String(buffer: $0.body) : nil }
    }
}
