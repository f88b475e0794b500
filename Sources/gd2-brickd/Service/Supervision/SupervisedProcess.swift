import GlusterModel

/// The state machine that keeps one process in its desired state.
///
///     down ──want up──▶ spawning ──spawned──▶ starting ──signed in──▶ online
///      ▲                   │ failed              │ exited               │ exited
///      └─── after a pause ─┴─────────────────────┴──────────────────────┘
///     starting, online ──want down──▶ stopping ──exited──▶ down
struct SupervisedProcess: Hashable, Sendable {
    enum Phase: Hashable, Sendable {
        case down(retryAt: Duration?)
        /// A launch is in progress.
        case spawning
        /// Running, but not signed in. An adopted process has no deadline, because it may already
        /// be serving clients.
        case starting(pid: Int32, deadline: Duration?)
        case online(pid: Int32, since: Duration)
        case stopping(pid: Int32, deadline: Duration)
    }

    enum Event: Hashable, Sendable {
        /// Repeated on every update of the cluster state. A higher `request` retries immediately.
        case want(up: Bool, request: Int)
        case spawned(pid: Int32)
        case spawnFailed(String)
        /// The process was found running, so it is wanted until a `want` event changes that.
        /// `isListening` is true if it responds on its port.
        case adopted(pid: Int32, isListening: Bool)
        case signedIn
        case exited(String)
        case tick
    }

    enum Effect: Hashable, Sendable {
        case spawn
        case terminate(pid: Int32)
        case kill(pid: Int32)
    }

    private(set) var phase: Phase = .down(retryAt: nil)
    private(set) var isWanted = false
    /// The number of consecutive unexpected exits.
    private(set) var failures = 0
    /// The reason for the last exit.
    private(set) var message = ""
    private var request = 0
    /// Whether the process is started again after it was online and exited unexpectedly.
    private let restarts: Bool
    /// Whether the process stays down until the next start request.
    private var isHeld = false

    init(restarts: Bool = true) { self.restarts = restarts }

    mutating func next(on event: Event, now: Duration) -> [Effect] {
        switch event {
        case .want(let up, let request):
            // A new start request resets the failures. An unwanted process has not failed either.
            let isFromScratch = up && !isWanted || request > self.request
            if isFromScratch { failures = 0 }
            if isDown, isFromScratch || !up { (failures, message, isHeld) = (0, "", false) }
            isWanted = up
            self.request = max(request, self.request)
            return settle(now, atOnce: isFromScratch)
        case .spawned(let pid):
            phase = .starting(pid: pid, deadline: now + Limits.startTime)
            return settle(now, atOnce: false)
        case .spawnFailed(let why), .exited(let why):
            ended(why, now)
            return settle(now, atOnce: false)
        case .adopted(let pid, let isListening):
            (isWanted, isHeld) = (true, false)
            phase =
                isListening
                ? .online(pid: pid, since: now) : .starting(pid: pid, deadline: nil)
            return []
        case .signedIn:
            if case .starting(let pid, _) = phase {
                phase = .online(pid: pid, since: now)
                message = ""
            }
            return []
        case .tick: return settle(now, atOnce: false)
        }
    }

    /// Returns the effects that move the phase towards the desired state.
    private mutating func settle(_ now: Duration, atOnce: Bool) -> [Effect] {
        switch (phase, isWanted) {
        case (.down(let retryAt), true):
            if isHeld { return [] }
            if let retryAt, now < retryAt, !atOnce { return [] }
            phase = .spawning
            return [.spawn]
        case (.starting(let pid, _), false), (.online(let pid, _), false):
            phase = .stopping(pid: pid, deadline: now + Limits.stopTime)
            return [.terminate(pid: pid)]
        case (.online(_, let since), true):
            if failures > 0, now - since > Limits.healthyAfter { failures = 0 }
            return []
        case (.stopping(let pid, let deadline), _):
            guard now >= deadline else { return [] }
            phase = .stopping(pid: pid, deadline: now + Limits.stopTime)
            return [.kill(pid: pid)]
        case (.starting(let pid, let deadline), true):
            // The process is hung. Its exit is reported like any other, and it is restarted.
            guard let deadline, now >= deadline else { return [] }
            phase = .starting(pid: pid, deadline: now + Limits.startTime)
            return [.kill(pid: pid)]
        case (.down, false), (.spawning, _): return []
        }
    }

    private mutating func ended(_ why: String, _ now: Duration) {
        var wasStopping = false
        if case .stopping = phase { wasStopping = true }
        guard isWanted, !wasStopping else {
            phase = .down(retryAt: nil)
            (failures, message) = (0, "")
            return
        }
        message = why
        if case .online = phase { isHeld = !restarts }
        let pause = Limits.backOff[min(failures, Limits.backOff.count - 1)]
        failures += 1
        phase = .down(retryAt: now + pause)
    }

    var pid: Int32? {
        switch phase {
        case .down, .spawning: nil
        case .starting(let pid, _), .online(let pid, _), .stopping(let pid, _): pid
        }
    }

    /// Whether the process is being started.
    var isBeginning: Bool {
        switch phase {
        case .spawning, .starting: true
        case .down, .online, .stopping: false
        }
    }

    /// Whether the process is neither running nor being started.
    var isDown: Bool {
        if case .down = phase { return true }
        return false
    }

    /// Whether the process is in its desired state.
    var isConverged: Bool {
        switch phase {
        case .online: isWanted
        case .down: !isWanted
        case .spawning, .starting, .stopping: false
        }
    }

    /// Whether a future ``Event/tick`` may have an effect. False in a steady state.
    var needsTicks: Bool {
        switch phase {
        case .spawning: false
        case .starting, .stopping: true
        case .online: !isWanted || failures > 0
        case .down: isWanted && !isHeld
        }
    }

    /// The phase to report.
    var reported: BrickReport.Phase {
        switch phase {
        case .down: isHeld || isWanted && failures >= Limits.failuresReported ? .failed : .offline
        case .spawning, .starting: failures >= Limits.failuresReported ? .failed : .starting
        case .online: .online
        case .stopping: .stopping
        }
    }
}
