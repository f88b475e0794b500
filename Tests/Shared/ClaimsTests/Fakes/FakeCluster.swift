import FeatureAPI
import GD2Error
import RESTAPI
import Synchronization

@testable import Claims

/// Kills the plugin at one step: that step and all later ones fail until `restart`.
final class Faults: Interruptions {
    private let state = Mutex<(left: Int?, isDead: Bool)>((nil, false))

    func kill(afterSteps count: Int) { state.withLock { $0 = (count, false) } }

    /// Returns whether the kill has happened.
    @discardableResult
    func restart() -> Bool {
        state.withLock { state in
            defer { state = (nil, false) }
            return state.isDead
        }
    }

    func pass() throws {
        let isDead = state.withLock { state in
            state.isDead = state.isDead || state.left == 0
            state.left = state.left.map { $0 - 1 }
            return state.isDead
        }
        if isDead { throw GD2Error(.unavailable, "killed") }
    }
}

/// gd2's volumes, snapshots and limits, with the server's rules for changing them.
final class FakeCluster: VolumeAPI, PoolBricks {
    struct State {
        var volumes: [String: VolumeInfo] = [:]
        var snapshots: [String: SnapInfo] = [:]
        var limits: [String: UInt64] = [:]
        var crawl = BrickCrawl(brick: "h1:/b", state: .done)
        var creations: [VolCreateReq] = []
        var condition = "healthy"
        var reach: [String: PoolReach] = [:]
        var isNearlyFull = false
        var migration: RebalanceStatus?
        var nodes = 5
        var largest = UInt64.max
        var isReachable = true
        var failsOnce = false
        var serial = 0
        /// The names that are outside the token's patterns.
        var denied: Set<String> = []
        var exports: [ExportedPath] = []

        func volume(everNamed name: String) -> VolumeInfo? {
            volumes.values.first { $0.allNames.contains(name) }
        }

        mutating func rename(_ name: String, to new: String) {
            guard var volume = volumes.removeValue(forKey: name) else { return }
            volume.formerNames = volume.allNames
            volume.name = new
            volumes[new] = volume
            for (key, snapshot) in snapshots where snapshot.volume == name {
                snapshots[key]?.volume = new
            }
        }

        mutating func newID() -> String {
            serial += 1
            return "\(10_000_000 + serial)-id"
        }

        func name(_ id: String) throws -> String {
            guard let volume = volumes.values.first(where: { $0.id == id }) else {
                throw GD2Error(.notFound, "no volume \(id)")
            }
            return volume.name
        }

        mutating func add(_ name: String, bytes: UInt64?, _ metadata: [String: String]?) throws {
            try require(volumes[name] == nil && bytes ?? 0 <= largest)
            let brick = BrickInfo(
                id: "", path: "/b", volumeID: "", volumeName: name, peerID: "", host: "h1",
                type: .brick)
            let set = Subvol(name: "", type: .distribute, bricks: [brick])
            var volume = VolumeInfo(
                id: newID(), name: name, type: .distribute, state: .created, subvols: [set, set])
            (volume.capacity, volume.metadata) = (bytes, metadata ?? [:])
            volumes[name] = volume
        }

        func require(_ isAllowed: Bool) throws {
            guard isAllowed else { throw GD2Error(.conflict, "refused by the cluster") }
        }
    }

    let state = Mutex(State())
    let faults = Faults()

    var current: State { state.withLock { $0 } }

    func change(_ body: (inout State) throws -> Void) rethrows {
        try state.withLock { try body(&$0) }
    }

    func addStarted(_ name: String, metadata: [String: String] = [:]) throws {
        try change {
            try $0.add(name, bytes: 10 << 30, metadata)
            $0.volumes[name]?.state = .started
        }
    }

    func volume(currentlyNamed name: String, isFresh: Bool) throws -> VolumeInfo? {
        let state = try read()
        guard !state.denied.contains(name) else { throw GD2Error(.notAllowed, name) }
        guard let found = state.volume(everNamed: name) else { return nil }
        guard found.name == name else {
            throw GD2Error(.notFound, name, fields: [VolumeInfo.renamedField: found.name])
        }
        return found
    }

    func volumes(withKey key: String?, isComplete: Bool) throws -> [VolumeInfo] {
        let state = try read()
        let all = state.volumes.values.filter { key == nil || $0.metadata[key ?? ""] != nil }
        let visible = all.filter { !state.denied.contains($0.name) }
        if isComplete, visible.count < all.count { throw GD2Error(.notAllowed, "renamed") }
        return visible
    }

    func reach(of pool: String) -> PoolReach { current.reach[pool] ?? .majority }

    func isNearlyFull(_ pool: String) -> Bool { current.isNearlyFull }

    func migration(ofVolume id: String) throws -> RebalanceStatus? { try read().migration }

    func limitedPaths(ofVolume id: String) throws -> [String] { Array(try read().limits.keys) }

    func quotaCrawls(ofVolume id: String) throws -> [BrickCrawl] { [try read().crawl] }

    func exports(ofVolume id: String) throws -> [ExportedPath] { try read().exports }

    func snapshot(_ name: String) throws -> SnapInfo? { try read().snapshots[name] }

    func snapshots(of volume: String?) throws -> [SnapInfo] {
        try read().snapshots.values.filter { volume == nil || $0.volume == volume }
    }

    func health(of volume: String?) throws -> [VolumeHealthInfo] {
        let state = try read()
        return state.volumes.values.map {
            var info = VolumeHealthInfo(id: $0.id, name: $0.name, state: "started")
            info.condition = state.condition
            return info
        }
    }

    func capacity(for request: VolCreateReq, bricks: Int, dataBricks: Int) throws -> CapacityInfo {
        CapacityInfo(available: 1 << 40, nodes: try read().nodes)
    }

    /// A kill can come before the request, or before its response.
    func apply(_ change: ClusterChange) throws {
        _ = try read()
        try self.change { try Self.apply(change, to: &$0) }
        try faults.pass()
    }

    private func read() throws -> State {
        try faults.pass()
        if current.failsOnce {
            change { $0.failsOnce = false }
            throw GD2Error(.unavailable, "no leader")
        }
        guard current.isReachable else { throw GD2Error(.unavailable, "unreachable") }
        return current
    }

    private static func apply(_ change: ClusterChange, to state: inout State) throws {
        func edit(_ id: String, _ body: (inout VolumeInfo) -> Bool) throws {
            guard var volume = state.volumes[try state.name(id)] else { return }
            try state.require(body(&volume))
            state.volumes[volume.name] = volume
        }
        switch change {
        case .create(let request):
            try state.add(request.name, bytes: request.size, request.metadata)
            state.creations.append(request)
        case .clone(let name, let request):
            guard let source = state.snapshots[name]?.info else { throw GD2Error(.notFound, name) }
            try state.add(request.name, bytes: source.capacity, request.metadata ?? source.metadata)
        case .start(let id), .stop(let id):
            let wanted: VolumeInfo.State = if case .start = change { .started } else { .stopped }
            try edit(id) { volume in
                defer { volume.state = wanted }
                return (volume.state == .started) != (wanted == .started)
            }
        case .delete(let id):
            let name = try state.name(id)
            try state.require(state.volumes[name]?.state != .started)
            try state.require(!state.snapshots.values.contains { $0.volume == name })
            state.volumes[name] = nil
        case .grow(let id, let bytes):
            let largest = state.largest
            try edit(id) {
                $0.capacity = max($0.capacity ?? 0, bytes)
                return bytes <= largest
            }
        case .setMetadata(let id, let new):
            let name = try state.name(id)
            state.volumes[name]?.metadata.merge(new) { $1 }
        case .setOptions(let id, let new):
            let name = try state.name(id)
            state.volumes[name]?.options.merge(new) { $1 }
        case .enableQuota(let id):
            try edit(id) { $0.options.updateValue("on", forKey: "features.quota") == nil }
        case .setLimit(let id, let path, let bytes):
            try edit(id) { $0.hasQuota }
            state.limits[path] = bytes
        case .removeLimit(_, let path):
            if state.limits.removeValue(forKey: path) == nil { throw GD2Error(.notFound, path) }
        case .createSnapshot(let request):
            let volume = try state.name(request.volume)
            guard var info = state.volumes[volume] else { return }
            try state.require(state.snapshots[request.name] == nil)
            (info.id, info.name) = (state.newID(), request.name)
            state.snapshots[request.name] = SnapInfo(
                info: info, volume: volume, description: request.description ?? "",
                createdAt: "2026-01-31T23:59:59Z")
        case .deleteSnapshot(let name): state.snapshots[name] = nil
        }
    }
}
