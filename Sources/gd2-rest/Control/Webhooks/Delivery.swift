import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI

/// How far one webhook has come in the events, and the next step.
struct Delivery {
    let hook: StoredWebhook
    private(set) var state: StoredDelivery
    /// Whether there are more events than one step takes.
    private(set) var hasMore = false
    private var place: EventLog.Place?

    init(hook: StoredWebhook, state: StoredDelivery?) {
        self.hook = hook
        self.state = state ?? StoredDelivery()
    }

    /// Sends what has happened since, up to the first event that isn't taken.
    mutating func send(
        _ log: EventLog, at clock: ServiceClock, by calls: any ClusterCalls
    ) async {
        hasMore = false
        guard let start = await start(in: log, clock) else { return }
        let before = state.last
        let (waiting, end) = log.events(after: start)
        for event in waiting.prefix(Limits.eventsSent) {
            guard await take(event, clock, calls) else {
                // Found again by the last one that was taken.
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
        // The store may not answer now.
        do { found = try await log.place(after: last) } catch { return nil }
        if found == nil {
            let text = "event \(last) was the last; some that followed are not kept any more"
            refuse(nil, text, clock)
        }
        place = found ?? EventLog.Place()
        return place
    }

    /// False: it has to come again.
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
            refuse(event, "the receiver answered \(status)", clock)
        } else {
            fail("\(hook.url) answered \(status)", at: now)
            return false
        }
        state.last = event.id
        state.problem = nil
        return true
    }

    /// Statuses that say something of this one event: it would be answered so again, and the next
    /// ones have to come through (RFC 9110, section 15.5).
    private static let refusals: Set<Int> = [400, 413, 415, 422]

    private mutating func fail(_ cause: String, at now: Int64) {
        let message = cause.withoutSecrets
        guard state.problem?.message != message else { return }
        state.problem = .init(message: message, sinceMs: state.problem?.sinceMs ?? now)
    }

    private mutating func refuse(_ event: EventInfo?, _ message: String, _ clock: ServiceClock) {
        state.refused.append(
            .init(event: event?.id, name: event?.name, message: message, atMs: clock.unixMs()))
        state.refused.removeFirst(max(0, state.refused.count - Limits.refusalsKept))
    }
}
