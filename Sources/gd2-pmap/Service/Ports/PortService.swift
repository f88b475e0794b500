import BrickAPI
import Feature
import FoundationEssentials
import GlusterRPC
import Logging
import ServiceLifecycle
import Synchronization
import Volgen

/// Tracks the ports of this node's bricks from gd2-brickd's table and from sign-ins, and the
/// clients that are waiting for a port.
final class PortService: Service {
    private struct State {
        var table = PortTable()
        var waiters: [Int: AsyncStream<Void>.Continuation] = [:]
        var waiterNext = 0
    }

    private let client: BrickClient
    /// How long clients wait for an offline brick. At boot, it is expected to start soon.
    private let startTimeout: @Sendable (String) -> Duration
    private let log: Logger
    private let state = Mutex(State())
    /// Bricks that clients requested but that had no port.
    private let missed = AsyncStream.makeStream(
        of: String.self, bufferingPolicy: .bufferingNewest(Limits.bricksMissed))

    init(
        client: BrickClient, timeout: @escaping @Sendable (String) -> Duration, log: Logger
    ) {
        self.client = client
        startTimeout = timeout
        self.log = log
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { try? await self.client.run() }
                group.addTask { await self.follow() }
                group.addTask { await self.hurry() }
            }
        }
    }

    /// Makes gd2-brickd prioritise the bricks that clients are waiting for.
    private func hurry() async {
        for await brick in missed.stream {
            guard let argument = try? JSONEncoder().encode(brick) else { continue }
            _ = try? await client.ask(
                StartCalls.hurry.name, Array(argument), timeout: Limits.taskEndWait)
        }
    }

    /// Clients do not wait for a brick that has already run and then exited.
    private func timeout(_ brick: String) -> Duration {
        state.withLock { $0.table.hasRun(brick) } ? .zero : startTimeout(brick)
    }

    enum Known {
        /// Nil if this node has no such brick.
        case port(Int?)
        case unknownYet
    }

    func known(_ brick: String) -> Known {
        let (port, isComplete) = state.withLock {
            ($0.table.port(of: brick), $0.table.isComplete)
        }
        if port == nil { missed.continuation.yield(brick) }
        if port == nil, !isComplete || timeout(brick) > .zero { return .unknownYet }
        return .port(port)
    }

    /// Returns the port of a brick, waiting briefly if it may become known soon. If gd2-pmap stops
    /// in the meantime, this throws rather than reporting that there is no port.
    func port(of brick: String) async throws -> Int? {
        let (changes, continuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let timeout = timeout(brick)
        let known = state.withLock { state -> (port: Int?, id: Int?) in
            if let port = state.table.port(of: brick) { return (port, nil) }
            if state.table.isComplete, timeout == .zero { return (nil, nil) }
            state.waiterNext += 1
            state.waiters[state.waiterNext] = continuation
            return (nil, state.waiterNext)
        }
        guard let id = known.id else { return known.port }
        defer { state.withLock { $0.waiters[id] = nil } }
        return try await withThrowingTaskGroup(of: Int?.self) { group in
            group.addTask {
                for await _ in changes {
                    let (port, isComplete) = self.state.withLock {
                        ($0.table.port(of: brick), $0.table.isComplete)
                    }
                    if port != nil || isComplete && timeout == .zero { return port }
                }
                return nil
            }
            group.addTask {
                try? await Task.sleep(for: max(timeout, Limits.portWait))
                return nil
            }
            group.addTask {
                // Repeat, because gd2-brickd may have been down or may not have had the brick yet.
                while (try? await Task.sleep(for: Limits.hurryEvery)) != nil {
                    self.missed.continuation.yield(brick)
                }
                return nil
            }
            defer { group.cancelAll() }
            let found = try await group.next() ?? nil
            if found == nil { try Task.checkCancellation() }
            return found
        }
    }

    func signIn(_ brick: String, port: Int, pid: Int32, connection: Int) async {
        change { $0.signIn(brick, .init(port: port, pid: pid), connection: connection) }
        try? await client.signedIn(brick, port: port, pid: pid)
    }

    func signOut(_ brick: String, port: Int, pid: Int32, connection: Int) async {
        change { $0.signOut(brick, connection: connection) }
        try? await client.signedOut(brick, port: port, pid: pid)
    }

    /// Notifies gd2-brickd that a daemon has finished its task. `volname` is the daemon's volfile
    /// ID, `KIND/VOLUME` (glusterfsd-mgmt.c, glusterfs_rebalance_event_notify).
    func pass(on event: EventNotification) async {
        guard event.event == EventNotification.taskEnded,
            case .daemon(let kind, let volume) = VolfileID(event.values["volname"] ?? "")
        else { return }
        let end = TaskEnd(volume: volume, answer: event.values)
        do {
            _ = try await client.ask(
                TaskEnd.action(kind), Array(try JSONEncoder().encode(end)),
                timeout: Limits.taskEndWait)
        } catch {
            // gd2-brickd restarts the daemon, which then finds nothing left to do.
            log.warning(
                "failed to report finished task to gd2-brickd",
                metadata: ["daemon": "\(kind)", "volume": "\(volume)", "error": "\(error)"])
        }
    }

    func close(connection: Int) { change { _ = $0.close(connection: connection) } }

    private func change(_ body: (inout PortTable) -> Void) {
        let waiters = state.withLock { state in
            body(&state.table)
            return Array(state.waiters.values)
        }
        for waiter in waiters { waiter.yield() }
    }

    private func follow() async {
        while !Task.isCancelled {
            do {
                try await client.watchPorts { entries in
                    let isNew = self.state.withLock { !$0.table.isComplete }
                    let table = Dictionary(
                        entries.map { ($0.name, PortTable.Entry(port: $0.port, pid: $0.pid)) }
                    ) { _, last in last }
                    self.change { $0.replace(with: table) }
                    if isNew { await self.repeatSignIns() }
                }
            } catch {
                log.debug("gd2-brickd is unreachable", metadata: ["error": "\(error)"])
            }
            change { $0.supervisorLost() }
            do { try await Task.sleep(for: .milliseconds(100)) } catch { return }
        }
    }

    /// Replays the current sign-ins to a restarted gd2-brickd.
    private func repeatSignIns() async {
        for (brick, entry) in state.withLock({ $0.table.signIns }) {
            try? await client.signedIn(brick, port: entry.port, pid: entry.pid)
        }
    }
}
