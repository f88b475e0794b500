import GD2Error
import GlusterModel
import HostSystem
import Processes
import Synchronization

/// A glusterfsd with several bricks (docs/operators/multiplexing.md). It starts with its first
/// brick and exits with its last. Bricks are attached and detached one at a time.
///
/// A brick is in the process's list from before it is attached until after it is closed, so a
/// restarted gd2-brickd never starts a second instance of a brick that may still be running here.
final class SharedProcess: Sendable {
    /// A brick to start in this process.
    struct Start: Sendable {
        var path: BrickPath
        var volfileID: String
        /// Used to launch the process if this is its first brick.
        var spec: ProcessSpec
        var isEncrypted = false
    }

    typealias Outcome = AsyncStream<Result<SharedBrick, GD2Error>>

    private enum Order {
        case add(Start, Outcome.Continuation)
        case remove(BrickPath)
        /// Checks whether a brick is still attached.
        case check(BrickPath)
        /// gd2-pmap reports changes only for volfiles that the process has fetched from it.
        case reload
    }

    private struct State {
        var process: (any AttachedProcess)?
        var reservation: (any ReservedPort)?
        /// The listed bricks, each with a stream that reports its exit.
        var bricks:
            [BrickPath: (
                stream: AsyncStream<String>, continuation: AsyncStream<String>.Continuation
            )] = [:]
        var coming = 0
        var leaving: Set<BrickPath> = []
        var takesBricks = true
        var hasEnded = false
    }

    let place: SharedProcessID
    private let host: any ProcessHost
    private let state: Mutex<State>
    private let orders = AsyncStream.makeStream(of: Order.self)
    private let launched = AsyncStream.makeStream(of: (any AttachedProcess).self)

    /// Represents a process that has not been launched yet.
    init(_ place: SharedProcessID, reservation: any ReservedPort, host: any ProcessHost) {
        self.place = place
        self.host = host
        state = Mutex(State(reservation: reservation))
    }

    /// Adopts a process that was already running when gd2-brickd started.
    init(_ place: SharedProcessID, adopting process: any AttachedProcess, host: any ProcessHost) {
        self.place = place
        self.host = host
        var found = State(process: process)
        for path in host.multiplexer.listed(in: place) {
            found.bricks[path] = AsyncStream.makeStream()
            orders.continuation.yield(.check(path))
        }
        state = Mutex(found)
        launched.continuation.yield(process)
        orders.continuation.yield(.reload)
    }

    // MARK: For the supervisor

    func hasCapacity(limit: Int) -> Bool {
        state.withLock { $0.takesBricks && $0.bricks.count + $0.coming < limit }
    }

    /// Reserves a slot for the brick immediately. The returned stream has one element, or none if
    /// the process exits.
    func add(_ start: Start) -> Outcome {
        let (outcome, continuation) = Outcome.makeStream()
        state.withLock { $0.coming += 1 }
        if case .terminated = orders.continuation.yield(.add(start, continuation)) {
            continuation.finish()
        }
        return outcome
    }

    func brick(at path: BrickPath) -> SharedBrick? {
        state.withLock { state in
            guard let pid = state.process?.pid, let ends = state.bricks[path]?.stream else {
                return nil
            }
            return SharedBrick(path: path, pid: pid, process: self, ends: ends)
        }
    }

    func remove(_ path: BrickPath) {
        let isNew = state.withLock { $0.bricks[path] != nil && $0.leaving.insert(path).inserted }
        if isNew { orders.continuation.yield(.remove(path)) }
    }

    /// The process detaches a brick automatically when its disk fails (posix-helpers.c,
    /// `posix_health_check_thread_proc`).
    func check(_ path: BrickPath) { orders.continuation.yield(.check(path)) }

    func send(_ signal: ProcessSignal) { process?.send(signal) }

    /// Returns when the process exits. Cancelling the task leaves the process running.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask {
                for await process in self.launched.stream {
                    if let how = await process.waitForExit() { self.ended(how) }
                }
            }
            group.addTask { await self.detectDroppedBricks() }
            for await order in orders.stream where !Task.isCancelled { await execute(order) }
            group.cancelAll()
        }
    }

    private var process: (any AttachedProcess)? { state.withLock { $0.process } }
    private var paths: [BrickPath] { state.withLock { Array($0.bricks.keys) } }
    private var multiplexer: any Multiplexer { host.multiplexer }

    private func execute(_ order: Order) async {
        switch order {
        case .add(let start, let outcome):
            do { outcome.yield(.success(try await begin(start))) } catch {
                outcome.yield(
                    .failure(GD2Error(.unavailable, (error as? GD2Error)?.message ?? "\(error)")))
            }
            if state.withLock({ $0.coming == 0 }) {
                if process == nil { ended("not started") } else { send(.reload) }
            }
        case .remove(let path):
            if state.withLock({ $0.leaving.contains(path) }) {
                await close(path, "detached")
            }
        case .check(let path):
            guard brick(at: path) != nil, await multiplexer.has(path, in: place) == false else {
                return
            }
            await close(path, "the multiplexed brick process stopped serving this brick")
        case .reload: send(.reload)
        }
    }

    /// A brick's sign-out is lost if gd2-pmap is down at the time.
    private func detectDroppedBricks() async {
        while (try? await host.sleep(for: Limits.maintenanceEvery)) != nil {
            guard let pid = process?.pid, await multiplexer.openBricks(of: pid) != paths.count
            else { continue }
            for path in paths { check(path) }
        }
    }

    // MARK: Attaching bricks

    private func begin(_ start: Start) async throws -> SharedBrick {
        var volfile: String?
        // gd2-pmap may see the volume's start a moment later.
        _ = await wait(Limits.volfileWait) {
            volfile = await multiplexer.volfile(start.volfileID, for: process?.pid)
            return volfile != nil
        }
        let isTaken = state.withLock { state in
            state.coming -= 1
            guard state.takesBricks, volfile != nil else { return false }
            state.bricks[start.path] = AsyncStream.makeStream()
            return true
        }
        guard isTaken, let volfile else {
            let isOpen = state.withLock { $0.takesBricks }
            throw GD2Error(
                .unavailable,
                isOpen
                    ? "no volfile is available for the brick; check that gd2-pmap is running"
                    : "the multiplexed brick process has exited")
        }
        do {
            try multiplexer.list(paths, in: place)
            if process == nil {
                try await launch(start)
            } else {
                try await multiplexer.attach(volfile, id: start.volfileID, to: place)
            }
        } catch {
            // A request that timed out may still have succeeded.
            await close(start.path, "not started")
            throw error
        }
        await multiplexer.keepMounted(start.path, for: place)
        guard let brick = brick(at: start.path) else { throw ProcessError.noProcess }
        return brick
    }

    private func launch(_ start: Start) async throws {
        host.removeSocket(place.socket)
        guard let process = host.attach(to: try await host.launch(start.spec)) else {
            throw ProcessError.noProcess
        }
        state.withLock { $0.process = process }
        launched.continuation.yield(process)
        let isReady = await wait(Limits.sharedStart) {
            await host.isReady(start.path, on: place.port, isEncrypted: start.isEncrypted)
        }
        guard isReady else { throw ProcessError.noProcess }
        state.withLock { $0.reservation = nil }
    }

    // MARK: Detaching bricks

    private func close(_ path: BrickPath, _ how: String) async {
        guard !Task.isCancelled else { return }
        if let pid = process?.pid {
            guard paths.count > 1,
                !state.withLock({ $0.coming == 0 && $0.leaving.count == $0.bricks.count })
            else { return await end() }
            let isDetached = await wait(Limits.sharedHang) {
                (try? await multiplexer.detach(path, from: place)) != nil
            }
            guard isDetached else { return await end() }
            let isClosed = await wait(Limits.sharedClose) {
                await multiplexer.openBricks(of: pid) < paths.count
            }
            // If the brick were attached again, its leftovers would be mistaken for it (server.c,
            // `server_process_child_event`).
            if !isClosed { state.withLock { $0.takesBricks = false } }
        }
        let gone = state.withLock { state in
            state.leaving.remove(path)
            return state.bricks.removeValue(forKey: path)
        }
        guard let gone else { return }
        attempt("write", place.list) { try multiplexer.list(paths, in: place) }
        gone.continuation.yield(how)
    }

    private func end() async {
        state.withLock { $0.takesBricks = false }
        for signal in [ProcessSignal.terminate, .kill] where !Task.isCancelled {
            send(signal)
            _ = await wait(Limits.sharedClose) { false }
        }
    }

    private func ended(_ how: String) {
        let gone = state.withLock { state in
            defer { state = State(coming: state.coming, takesBricks: false, hasEnded: true) }
            return state.bricks
        }
        attempt("write", place.list) { try multiplexer.list([], in: place) }
        for brick in gone.values { brick.continuation.yield(how) }
        orders.continuation.finish()
    }

    /// Returns false after `limit`, or when the process has exited.
    private func wait(_ limit: Duration, until isSo: () async -> Bool) async -> Bool {
        let end = host.now + limit
        while !state.withLock({ $0.hasEnded }) {
            if await isSo() { return true }
            guard host.now < end, (try? await host.sleep(for: Limits.sharedPoll)) != nil else {
                break
            }
        }
        return false
    }
}
