import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI

/// A receiver of events that ``WebhookSender`` serves.
protocol EventDelivery {
    var state: StoredDelivery { get }
    /// Whether ``send(_:at:by:)`` should be called again at once.
    var hasMore: Bool { get }
    mutating func send(_ log: EventLog, at clock: ServiceClock, by calls: any ClusterCalls) async
}

/// Tracks one webhook's position in the event log, and sends it the next events.
struct Delivery: EventDelivery {
    let hook: StoredWebhook
    private(set) var state: StoredDelivery
    /// Whether more events are waiting than fit into one batch.
    private(set) var hasMore = false
    private var place: EventLog.Place?

    init(hook: StoredWebhook, state: StoredDelivery?) {
        self.hook = hook
        self.state = state ?? StoredDelivery()
    }

    /// Sends the waiting events, and stops at the first one that must be retried.
    mutating func send(
        _ log: EventLog, at clock: ServiceClock, by calls: any ClusterCalls
    ) async {
        hasMore = false
        guard let start = await start(in: log, clock) else { return }
        let before = state.last
        let (waiting, end) = log.events(after: start)
        for event in waiting.prefix(Limits.eventsSent) {
            guard await take(event, clock, calls) else {
                // The next attempt finds its position from the last delivered event.
                if state.last != before { place = nil }
                return
            }
        }
        hasMore = waiting.count > Limits.eventsSent
        place = hasMore ? nil : end
    }

    private mutating func start(
        in log: EventLog, _ clock: ServiceClock
    ) async -> EventLog.Place? {
        if let place { return place }
        guard let last = state.last ?? hook.after else { return EventLog.Place() }
        let found: EventLog.Place?
        // The store may be unreachable.
        do { found = try await log.place(after: last) } catch { return nil }
        if found == nil {
            let text = "some events newer than event \(last) expired before they could be delivered"
            refuse(nil, text, clock)
        }
        place = found ?? EventLog.Place()
        return place
    }

    /// Delivers one event. Returns false if it must be retried.
    private mutating func take(
        _ event: EventInfo, _ clock: ServiceClock, _ calls: any ClusterCalls
    ) async -> Bool {
        let now = clock.unixMs()
        let status: Int
        do {
            let time = Date(timeIntervalSince1970: Double(now) / 1_000)
            let request = try await EventRequest.post(event, to: hook, at: time)
            status = try await calls.send(request)
        } catch {
            fail((error as? GD2Error)?.message ?? "\(error)", at: now)
            return false
        }
        if (200..<300).contains(status) {
            state.takenMs = now
        } else if Self.refusals.contains(status) {
            refuse(event, "the receiver returned HTTP status \(status)", clock)
        } else {
            fail("\(hook.url) returned HTTP status \(status)", at: now)
            return false
        }
        state.last = event.id
        state.problem = nil
        return true
    }

    /// Statuses that reject one specific event (RFC 9110, section 15.5). A retry would fail in the
    /// same way and block later events, so the event is skipped.
    private static let refusals: Set<Int> = [400, 413, 415, 422]

    private mutating func fail(_ cause: String, at now: Int64) {
        let message = Redaction.text(cause)
        guard state.problem?.message != message else { return }
        state.problem = .init(message: message, sinceMs: state.problem?.sinceMs ?? now)
    }

    private mutating func refuse(_ event: EventInfo?, _ message: String, _ clock: ServiceClock) {
        state.refused.append(
            .init(event: event?.id, name: event?.name, message: message, atMs: clock.unixMs()))
        state.refused.removeFirst(max(0, state.refused.count - Limits.refusalsKept))
    }
}
