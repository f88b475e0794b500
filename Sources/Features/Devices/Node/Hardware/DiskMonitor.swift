import Disks
import EventLoops
import Feature
import FeatureModel
import Formats
import GD2Error
import Glibc
import GlusterModel
import NIOCore
import Synchronization

/// Watches the disks of this node's started bricks, and remembers their hardware.
final class DiskMonitor: Sendable {
    private struct State {
        /// Nil until it has been loaded.
        var memory: DiskMemory?
        /// Each directory's path without symbolic links.
        var resolved: [String: String] = [:]
        /// When each key was last identified, and on which mount.
        var identified: [String: (time: Duration, mount: DiskMount)] = [:]
        /// The IDs of the sites whose failure has an event.
        var announced: Set<String> = []
    }

    static let shared = DiskMonitor(probes: .system)

    private let probes: DiskProbes
    private let state = Mutex(State())
    /// The contents of the file. Its lock also serializes the writes.
    private let saved = Mutex<DiskMemory?>(nil)

    init(probes: DiskProbes) { self.probes = probes }

    var reconcilers: [NodeReconciler] {
        let probe = NodeReconciler(
            "disk-probe", summary: "Tests the disks of started bricks with a small write.",
            schedule: .every(DiskLimits.probeEvery), deadline: .seconds(120)
        ) { node in [ReconcilerRun { try await self.check(on: node) }] }
        let smart = NodeReconciler(
            "disk-smart", summary: "Reads the disks' SMART status.",
            schedule: .every(DiskLimits.hardwareEvery), deadline: .seconds(600)
        ) { node in
            let isInstalled = access(SmartResult.program, X_OK) == 0
            return [ReconcilerRun { try await self.readSmart(isInstalled: isInstalled, on: node) }]
        }
        return [probe, smart]
    }

    func memory(on node: any NodeTools) -> DiskMemory {
        if let known = state.withLock({ $0.memory }) { return known }
        let loaded = DiskMemory.load(from: node.directories.state)
        saved.withLock { $0 = $0 ?? loaded }
        state.withLock { $0.memory = $0.memory ?? loaded }
        return loaded
    }

    func samples(on node: any NodeTools) -> [MetricSample] {
        memory(on: node).smart.map {
            MetricSample("gd2_disk_failure_predicted", $0.prediction != nil, ["disk": $0.disk])
        }
    }

    func report(on node: any NodeTools) async -> DiskReport {
        var report = DiskReport()
        let own = await sites(on: node).filter { !$0.isDevice }
        let found = await own.gather { [($0, await $0.probe(with: self.probes).state)] }
        for (site, result) in found.sorted(by: { $0.0.name < $1.0.name }) {
            if result == .pending { report.unchecked.formUnion(site.bricks) }
            guard let problem = result.problem else { continue }
            report.failures.append(
                DiskReport.Failure(
                    mountPoint: site.name, bricks: site.bricks, problem: problem,
                    disk: disk(of: site, node)))
        }
        for result in memory(on: node).smart { report.predictions[result.disk] = result.prediction }
        return report
    }

    /// Returns the state of each device by its key. An LVM device needs a started brick for this.
    func states(of devices: [Device], on node: any NodeTools) async -> [String: DiskState] {
        let (used, mounts) = (await sites(on: node).filter(\.isDevice), DiskMounts())
        let found = await devices.gather { (device: Device) -> [(String, DiskState)] in
            if let site = used.first(where: { $0.keys.contains(device.group ?? device.path) }) {
                return [(device.key, await site.probe(with: self.probes).state)]
            }
            guard device.group == nil else { return [] }
            let target = ProbeTarget(
                directory: device.path, mount: mounts.containing(device.path), isDevice: true)
            return [(device.key, await self.probes.state(of: target))]
        }
        return Dictionary(found) { first, _ in first }
    }

    /// Probes all disks, records an event for each new failure, and identifies working disks.
    func check(on node: any NodeTools) async throws {
        let found = await sites(on: node).gather { [($0, await $0.probe(with: self.probes))] }
        let unwell = found.filter { $0.1.state != .working }.map { $0.0.id }
        state.withLock { $0.announced.formIntersection(unwell) }
        var working: [String: DiskMount] = [:]
        for (site, result) in found {
            for key in site.keys { working[key] = result.mount }
            await announce(result.state, of: site, node)
        }
        try await identify(working, node)
    }

    func readSmart(isInstalled: Bool, on node: any NodeTools) async throws {
        var disks: [BlockDevice] = []
        if isInstalled { disks = try await BlockDevice.list(on: node).filter { $0.type == "disk" } }
        let read = await disks.gather(atOnce: DiskLimits.toolsAtOnce) { disk -> [SmartResult] in
            await SmartResult.read(disk, on: node).map { [$0] } ?? []
        }
        // A disk without a new result keeps its last one. A multipath disk is listed repeatedly.
        let candidates = read.filter { $0.prediction != nil } + read + memory(on: node).smart
        let results = Set(disks.map(SmartResult.name(of:))).sorted().compactMap { name in
            candidates.first { $0.disk == name }
        }
        state.withLock { $0.memory?.smart = results }
        try await save(on: node)
    }

    private func sites(on node: any NodeTools) async -> [DiskSite] {
        let volumes = await node.startedVolumes().filter { $0.head.snapshot == nil }
        let bricks: [Brick] = volumes.flatMap { $0.bricks(of: node.peer).filter($0.isUp) }
        guard !bricks.isEmpty else { return [] }
        let paths = await resolve(Set(bricks.map(DiskSite.directory(of:))))
        let mounts = DiskMounts()
        return DiskSite.all(of: bricks, memory(on: node)) { mounts.containing(paths[$0] ?? $0) }
    }

    /// Resolves each directory only once, because realpath(3) can block on a hung disk.
    private func resolve(_ directories: Set<String>) async -> [String: String] {
        let new = state.withLock { state -> Set<String> in
            let new = directories.subtracting(state.resolved.keys)
            state.resolved = state.resolved.filter { directories.contains($0.key) }
            for directory in new { state.resolved[directory] = directory }
            return new
        }
        if !new.isEmpty {
            _ = await blocking(within: TimeAmount(DiskLimits.probeWait)) { () -> Bool in
                for directory in new {
                    let buffer: UnsafeMutablePointer<CChar>? = realpath(directory, nil)
                    let path: String? = buffer.map { String(cString: $0) }
                    free(buffer)
                    self.state.withLock { $0.resolved[directory] = path }
                }
                return true
            }
        }
        return state.withLock { $0.resolved }
    }

    private func disk(of site: DiskSite, _ node: any NodeTools) -> String? {
        let places = memory(on: node).places
        let known = site.keys.compactMap { places[$0] }
        return known.filter { site.isDevice || $0.mountPoint == site.name }.compactMap(\.disk).min()
    }

    /// If the store is unavailable, the next check tries again.
    private func announce(_ result: DiskState, of site: DiskSite, _ node: any NodeTools) async {
        guard let problem = result.problem, !state.withLock({ $0.announced.contains(site.id) })
        else { return }
        if result != .hung, let group = site.group,
            let volumes = try? await VolumeGroup(group, on: node).volumes(),
            volumes[ThinPool.pool]?.isFull == true
        {
            return
        }
        var data = ["peer.id": "\(node.peer)", "path": site.name, "message": problem]
        data["disk"] = disk(of: site, node)
        do { try await node.emit(FeatureEvent("disk.failed", gluster: nil, data: data)) } catch {
            return
        }
        state.withLock { _ = $0.announced.insert(site.id) }
    }

    /// Only working disks are identified: the name of a failed disk may belong to another by now.
    private func identify(_ working: [String: DiskMount], _ node: any NodeTools) async throws {
        let (now, known) = (probes.clock.now(), state.withLock { $0.identified })
        let isCurrent = working.allSatisfy { key, mount in
            guard let last = known[key] else { return false }
            return last.mount == mount && now - last.time < DiskLimits.hardwareEvery
        }
        guard !isCurrent else { return }
        let disks = try await BlockDevice.list(on: node)
        let bricks: [Brick] = await node.managedVolumes().flatMap { $0.bricks(of: node.peer) }
        let keys = Set(bricks.map(DiskSite.key(of:)))
        var places = memory(on: node).places.filter { keys.contains($0.key) }
        for (mount, entries) in Dictionary(grouping: working, by: { $0.value }) {
            let place = DiskMemory.Place(
                mountPoint: mount.point, disk: BlockDevice.identity(of: mount, among: disks))
            for entry in entries { places[entry.key] = place }
        }
        let attached = Set(disks.map(SmartResult.name(of:)))
        state.withLock { [places] state in
            state.memory?.places = places
            // The warning about a replaced disk must not last until the next SMART check.
            state.memory?.smart.removeAll { !attached.contains($0.disk) }
        }
        try await save(on: node)
        state.withLock { $0.identified = working.mapValues { (time: now, mount: $0) } }
    }

    private func save(on node: any NodeTools) async throws {
        let result = await blocking(within: TimeAmount(DiskLimits.toolDeadline)) {
            Result<Void, any Error> { try self.write(to: node.directories.state) }
        }
        try result?.get()
    }

    private func write(to directory: String) throws {
        try saved.withLock { saved in
            let current = state.withLock { $0.memory }
            if current != saved { try current?.save(in: directory) }
            saved = current
        }
    }
}
