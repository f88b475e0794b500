import EventLoops
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI

/// Collects health events until they stop coming, and sends them as one message. The wait uses
/// this node's monotonic clock, so a takeover restarts it.
struct MailDelivery: EventDelivery {
    private struct Group {
        var began: Duration
        var grew: Duration
        var newest: String
    }

    let settings: StoredMail
    private(set) var state: StoredDelivery
    private var place: EventLog.Place?
    private var group: Group?
    private var retryAt: Duration?

    init(settings: StoredMail, state: StoredDelivery?) {
        self.settings = settings
        self.state = state ?? StoredDelivery()
    }

    var hasMore: Bool { false }

    mutating func send(_ log: EventLog, at clock: ServiceClock, by calls: any ClusterCalls) async {
        // The store may be unreachable.
        guard let (events, end) = try? await waiting(in: log) else { return }
        guard let newest = events.last?.id else {
            (place, group) = (end, nil)
            return
        }
        guard isDue(newest: newest, at: clock.now()) else { return }
        let now = clock.unixMs()
        do {
            let message = HealthDigest(events).message
            _ = try await calls.send(message.post(through: settings.account, atMs: now))
            (state.last, state.takenMs, state.problem) = (newest, now, nil)
            (place, group, retryAt) = (end, nil, nil)
        } catch {
            let cause = (error as? GD2Error)?.message ?? "\(error)"
            state.problem = .init(message: cause, sinceMs: state.problem?.sinceMs ?? now)
            retryAt = clock.now() + Limits.mailRetry
        }
    }

    /// Returns the unsent health events, and the position after them. Events expire in order, so
    /// if the last sent event has expired, all retained events are unsent.
    mutating func waiting(in log: EventLog) async throws -> (
        events: [EventInfo], end: EventLog.Place
    ) {
        if place == nil, let last = state.last ?? settings.after {
            place = try await log.place(after: last) ?? EventLog.Place()
        }
        let (events, end) = log.events(after: place ?? EventLog.Place())
        return (events.filter(HealthDigest.includes), end)
    }

    private mutating func isDue(newest: String, at now: Duration) -> Bool {
        if let retryAt { return now >= retryAt }
        var current = group ?? Group(began: now, grew: now, newest: newest)
        if current.newest != newest { (current.grew, current.newest) = (now, newest) }
        group = current
        let delay = Duration.seconds(min(settings.delaySeconds, Limits.mailDelayRange.upperBound))
        return now - current.grew >= delay || now - current.began >= delay * Limits.mailDelaysMax
    }
}
