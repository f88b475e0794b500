import EventLoops
import Feature
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import StoreMirror
import Synchronization
import VolumeData

/// Handles ``HealthCalls/bricks``. The trends come from earlier calls, so the node needs no timer.
final class VitalsHandler: Sendable {
    private struct Subject: Sendable {
        var volume: Volume
        var brick: Brick
        var onlineSeconds: Int64?
    }

    /// Must be less than gd2-rest's timeout for the call.
    private static let readingTime = Duration.seconds(3)
    private static let bricksAtOnce = 4
    private static let historyBytesMax = 16 << 20

    private let supervisor: Supervisor
    private let progress = Mutex<[BrickID: HealProgress]>([:])
    /// Nil until it has been loaded.
    private let history = Mutex<UsageHistory?>(nil)
    private let isSaving = Atomic(false)

    init(_ supervisor: Supervisor) { self.supervisor = supervisor }

    var handler: NodeHandler {
        NodeHandler(HealthCalls.bricks) { _, node in await self.all(on: node) }
    }

    private func all(on node: any NodeTools) async -> [BrickVitals] {
        let subjects = await supervisor.startedBricks().map {
            Subject(volume: $0.volume, brick: $0.brick, onlineSeconds: $0.onlineSeconds)
        }
        let ids = Set(subjects.map(\.brick.id))
        progress.withLock { $0 = $0.filter { ids.contains($0.key) } }
        let end = supervisor.host.now + Self.readingTime
        let found = await subjects.gather(atOnce: Self.bricksAtOnce) { subject in
            [("\(subject.brick.id)", await self.vitals(of: subject, until: end, on: node))]
        }
        return await addingGrowth(to: found, file: node.directories.state + "/usage")
    }

    private func vitals(of subject: Subject, until end: Duration, on node: any NodeTools) async
        -> BrickVitals
    {
        let (volume, brick) = (subject.volume, subject.brick)
        var vitals = BrickVitals(
            volume: volume.id, index: brick.index, onlineSeconds: subject.onlineSeconds)
        guard supervisor.host.now < end, volume.topology.thinArbiter?.brick != brick else {
            return vitals
        }
        let previous = progress.withLock { $0[brick.id]?.last.sample ?? [] }
        let wait = min(HealLimits.diskWait, TimeAmount(end - supervisor.host.now))
        let reading = await HealHandlers.read(brick.path, within: wait) {
            DiskReading(
                brick, layout: volume.topology.layout, isOnline: subject.onlineSeconds != nil,
                previous: previous)
        }
        guard let reading else { return vitals }
        (vitals.space, vitals.rootMode) = (reading.space, reading.rootMode)
        vitals.fileSystem = reading.fileSystem
        vitals.resetDirectory = reading.resetDirectory
        vitals.heal = await backlog(of: subject, reading, on: node)
        return vitals
    }

    private func backlog(of subject: Subject, _ disk: DiskReading, on node: any NodeTools) async
        -> HealBacklog?
    {
        guard let count = disk.count else { return nil }
        var backlog = HealBacklog(count: count)
        guard count.entries > 0 else {
            progress.withLock { $0[subject.brick.id] = nil }
            return backlog
        }
        let daemon = await node.processes(of: subject.volume).first {
            $0.role == .daemon(SelfHealDaemon().kind)
        }
        let waits = daemon?.waits.filter { $0.key.hasPrefix("glfs_epoll") }.flatMap(\.value)
        let reading = HealProgress.Reading(
            seconds: supervisor.host.now.components.seconds, entries: count.entries,
            sample: disk.sample, hasHealedSample: disk.hasHealedSample,
            wakeups: waits?.reduce(0, +) ?? 0)
        let known = progress.withLock { all in
            var known = all[subject.brick.id] ?? HealProgress(reading)
            known.add(reading)
            all[subject.brick.id] = known
            return known
        }
        backlog.idleSeconds = known.idleSeconds
        backlog.remainingSeconds = known.remainingSeconds
        return backlog
    }

    private func addingGrowth(to found: [(String, BrickVitals)], file: String) async
        -> [BrickVitals]
    {
        let now = Int64(time(nil))
        let used = Dictionary(
            found.compactMap { id, vitals in
                vitals.space.map { (id, $0.usedBytes) }
            }
        ) { first, _ in first }
        if history.withLock({ $0 == nil }) {
            let loaded = await blocking(within: .seconds(1)) { Self.load(file) }
            history.withLock { $0 = $0 ?? loaded }
        }
        let (known, hasChanged) = history.withLock { history in
            let hasChanged = history?.record(used, at: now) ?? false
            return (history, hasChanged)
        }
        if let known, hasChanged { await save(known, to: file) }
        return found.map { id, vitals in
            var vitals = vitals
            let growth = used[id].flatMap { known?.bytesPerDay(of: id, usedBytes: $0, at: now) }
            vitals.space?.growthBytesPerDay = growth
            return vitals
        }
    }

    /// A missing or damaged file only delays the forecast.
    private static func load(_ file: String) -> UsageHistory {
        let bytes = try? DurableFile.read(file, atMost: historyBytesMax)
        return bytes.flatMap { try? JSONDecoder().decode(UsageHistory.self, from: Data($0)) }
            ?? UsageHistory()
    }

    /// Stops waiting for a slow disk. The next sample saves the history again.
    private func save(_ known: UsageHistory, to file: String) async {
        guard !isSaving.exchange(true, ordering: .acquiring) else { return }
        _ = await blocking(within: .milliseconds(100)) { () -> Bool in
            defer { self.isSaving.store(false, ordering: .releasing) }
            return (try? DurableFile.replace(file, with: Array(JSONEncoder().encode(known)))) != nil
        }
    }
}

extension Supervisor {
    func startedBricks() -> [(volume: Volume, brick: Brick, onlineSeconds: Int64?)] {
        volumeLists.startedInCluster.flatMap { volume in
            volume.allBricks(of: plan.peer).map { brick in
                guard let slot = slots[.brick(volume.id, index: brick.index)],
                    slot.desired.brick?.path == brick.path,
                    case .online(_, let since) = slot.machine.phase
                else { return (volume, brick, nil) }
                return (volume, brick, (host.now - since).components.seconds)
            }
        }
    }
}
