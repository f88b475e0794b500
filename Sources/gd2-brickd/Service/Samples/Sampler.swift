import EventLoops
import Feature
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import Synchronization
import VolumeData

/// Samples the throughput and usage of the node's bricks, and handles ``SampleCalls/series``.
final class Sampler: Sendable {
    private struct State {
        /// Nil until it has been loaded.
        var history: SampleHistory?
        var isChanged = false
        var lastPass: Int64 = 0
        var lastSave: Int64 = 0
    }

    private let supervisor: Supervisor
    private let state = Mutex(State())

    init(_ supervisor: Supervisor) { self.supervisor = supervisor }

    /// Has the period of the other tasks, so that it shares their timer.
    var reconciler: NodeReconciler {
        NodeReconciler(
            "samples", summary: "Samples the bricks' throughput and usage for the web page.",
            schedule: .every(Limits.maintenanceEvery), deadline: Limits.taskDeadline
        ) { node in [ReconcilerRun { try await self.run(on: node) }] }
    }

    var handler: NodeHandler {
        NodeHandler(SampleCalls.series) { request, node throws(GD2Error) in
            guard (1...SampleLimits.steps).contains(request.count),
                (1...SampleLimits.keptSeconds).contains(request.stepSeconds),
                (0...Int64.max / 2).contains(request.start)
            else {
                throw GD2Error(
                    .invalid,
                    "invalid time range for throughput and usage history: expected a valid start "
                        + "time and 1 to \(SampleLimits.steps) steps "
                        + "of 1 to \(SampleLimits.keptSeconds) s each")
            }
            await self.pass(on: node, watched: request)
            guard let history = self.state.withLock({ $0.history }) else {
                throw GD2Error(
                    .unavailable, "throughput and usage history is still loading; try again")
            }
            let started = await self.supervisor.startedBricks()
            let system = started.first { $0.volume.isSharedStorage }?.volume.id
            return await offEventLoops { history.series(request, system: system) }
        }
    }

    private static var now: Int64 { Int64(time(nil)) }

    private static func file(of node: any NodeTools) -> String {
        node.directories.state + "/samples"
    }

    private func run(on node: any NodeTools) async throws {
        let now = Self.now
        let isDue = state.withLock { state in
            guard abs(now - state.lastPass) >= SampleLimits.busyEvery else { return false }
            state.lastPass = now
            return true
        }
        guard isDue else { return }
        await pass(on: node, watched: nil)
        let unsaved = state.withLock { state -> SampleHistory? in
            guard state.isChanged, abs(now - state.lastSave) >= SampleLimits.saveEvery else {
                return nil
            }
            (state.isChanged, state.lastSave) = (false, now)
            return state.history
        }
        guard let unsaved else { return }
        let file = Self.file(of: node)
        try await offEventLoops {
            try DurableFile.replace(file, with: Array(JSONEncoder().encode(unsaved)))
        }
    }

    private func pass(on node: any NodeTools, watched: SampleRequest?) async {
        let limit = watched == nil ? SampleLimits.taskTime : SampleLimits.queryTime
        let end = supervisor.host.now + limit
        if state.withLock({ $0.history == nil }) {
            let file = Self.file(of: node)
            let loaded = await blocking(within: TimeAmount(limit)) { Self.load(file) }
            state.withLock { $0.history = $0.history ?? loaded }
        }
        let started = await supervisor.startedBricks().filter {
            $0.volume.head.snapshot == nil && $0.volume.topology.thinArbiter?.brick != $0.brick
        }
        let bricks = started.filter { [nil, $0.volume.id].contains(watched?.volume) }
        let subjects = bricks.map {
            SampleHistory.Subject(
                key: "\($0.brick.id)", volume: $0.volume.id, index: $0.brick.index,
                isOnline: $0.onlineSeconds != nil)
        }
        let keys = Set(started.map { "\($0.brick.id)" })
        let due = state.withLock { state in
            state.history?.keep(keys, at: Self.now)
            return state.history?.due(subjects, at: Self.now, isWatched: watched != nil) ?? []
        }
        _ = await due.gather(atOnce: SampleLimits.bricksAtOnce) { number -> [Bool] in
            guard self.supervisor.host.now < end else { return [] }
            let (subject, found) = (subjects[number], bricks[number])
            let reading =
                subject.isOnline
                ? await self.read(found.brick, of: found.volume)
                : BrickReading(isOnline: false)
            self.state.withLock { state in
                let hasChanged = state.history?.record(reading, of: subject, at: Self.now)
                if hasChanged == true { state.isChanged = true }
            }
            return []
        }
    }

    /// io-stats counts bytes even while profiling is off, and a request for the totals
    /// (GF_IOS_INFO_CUMULATIVE, 3) resets nothing. See `ios_bump_write`, `io_stats_dump` and
    /// `io_stats_dump_global_to_dict` in GlusterFS's xlators/debug/io-stats/src/io-stats.c.
    private func read(_ brick: Brick, of volume: Volume) async -> BrickReading {
        async let space = HealHandlers.read(
            brick.path, within: .seconds(Int64(SampleLimits.brickSeconds))
        ) { DiskReading(spaceOf: brick).space }
        let call = await supervisor.slots[.brick(volume.id, index: brick.index)].map { slot in
            DaemonCall(
                socket: slot.callSocket, operation: DaemonCall.translatorInfo,
                name: "\(brick.path)", input: ["info-op": "3"],
                timeoutSeconds: SampleLimits.brickSeconds)
        }
        let values = try? await call?.run()
        var reading = await BrickReading(isOnline: true, space: space ?? nil)
        if let read = values?["-1-total-read"].flatMap({ UInt64($0) }),
            let written = values?["-1-total-write"].flatMap({ UInt64($0) }),
            let age = values?["-1-duration"].flatMap({ Int64($0) })
        {
            reading.counters = .init(read: read, written: written, ageSeconds: age)
        }
        return reading
    }

    /// A missing or damaged file only leaves a gap in the graphs.
    private static func load(_ file: String) -> SampleHistory {
        let bytes = try? DurableFile.read(file, atMost: SampleLimits.fileBytes)
        var history = bytes.flatMap {
            try? JSONDecoder().decode(SampleHistory.self, from: Data($0))
        }
        history?.repair()
        return history ?? SampleHistory()
    }
}
