import Feature
import GD2Error
import NodeTesting
import Synchronization

/// A node with one ZFS pool, `tank`. It follows the rules of zfs-destroy(8), zfs-promote(8) and
/// zfs-rollback(8). An integer represents the contents of a dataset or snapshot.
final class FakeZFS: QuietNode {
    struct Dataset {
        var files = 0
        var properties: [String: String] = [:]
        var isMounted = true
        /// The short name of the snapshot that it was cloned from.
        var origin: String?
    }

    struct Snapshot {
        var dataset: String
        var name: String
        var files: Int
        var isDeferred = false
    }

    struct Pool {
        var datasets = ["tank/b": Dataset(properties: ["xattr": "sa", "mountpoint": "/data"])]
        /// Oldest first.
        var snapshots: [Snapshot] = []
        /// The number of calls that succeed before all further ones fail.
        var callsLeft = Int.max
    }

    let pool = Mutex(Pool())

    func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
        async throws(GD2Error) -> ClientRun
    {
        guard program == "/sbin/zfs" else { return ClientRun(status: 0, output: "") }
        return pool.withLock { pool in
            pool.callsLeft -= 1
            guard pool.callsLeft >= 0, let lines = pool.run(arguments) else {
                return ClientRun(status: 1, output: "", errors: "cannot \(arguments)")
            }
            let origins = Set(pool.datasets.values.compactMap(\.origin))
            pool.snapshots.removeAll { $0.isDeferred && !origins.contains($0.name) }
            return ClientRun(status: 0, output: lines.joined(separator: "\n"))
        }
    }
}

extension FakeZFS.Pool {
    /// Returns the output, or nil if ZFS would refuse the command.
    fileprivate mutating func run(_ arguments: [String]) -> [String]? {
        let target = arguments[arguments.count - 1]
        switch arguments[0] {
        case "list" where arguments.contains("snapshot"):
            return snapshots.map { "\($0.dataset)@\($0.name)" }
        case "list": return datasets.keys.sorted().map(row)
        case "get": return datasets[target]?.properties.map { "\($0.key)\t\($0.value)" }
        case "snapshot", "clone", "rename": return create(arguments) ? [] : nil
        default: return change(arguments) ? [] : nil
        }
    }

    private func row(_ name: String) -> String {
        let dataset = datasets[name] ?? FakeZFS.Dataset()
        let origin = snapshots.first { $0.name == dataset.origin }
        return [
            name, dataset.properties["mountpoint"] ?? "/\(name)", dataset.isMounted ? "yes" : "no",
            dataset.properties["canmount"] ?? "on",
            origin.map { "\($0.dataset)@\($0.name)" } ?? "-",
        ].joined(separator: "\t")
    }

    private func index(of snapshot: String) -> Int? {
        snapshots.firstIndex { "\($0.dataset)@\($0.name)" == snapshot }
    }

    private mutating func create(_ arguments: [String]) -> Bool {
        let (source, target) = (arguments[arguments.count - 2], arguments[arguments.count - 1])
        guard datasets[target] == nil, index(of: target) == nil else { return false }
        switch arguments[0] {
        case "snapshot":
            let parts = target.split(separator: "@").map(String.init)
            guard let files = datasets[parts[0]]?.files else { return false }
            snapshots.append(FakeZFS.Snapshot(dataset: parts[0], name: parts[1], files: files))
        case "clone":
            guard let origin = index(of: source).map({ snapshots[$0] }) else { return false }
            datasets[target] = FakeZFS.Dataset(files: origin.files, origin: origin.name)
            for setting in arguments where setting.contains("=") { set(setting, target) }
        default:
            guard let dataset = datasets.removeValue(forKey: source) else { return false }
            datasets[target] = dataset
            move(from: source, to: target, upTo: snapshots.count - 1)
        }
        return true
    }

    private mutating func change(_ arguments: [String]) -> Bool {
        let target = arguments[arguments.count - 1]
        if let place = index(of: target) {
            let snapshot = snapshots[place]
            if arguments[0] == "rollback" {
                guard snapshots.lastIndex(where: { $0.dataset == snapshot.dataset }) == place
                else { return false }
                datasets[snapshot.dataset]?.files = snapshot.files
            } else {
                snapshots[place].isDeferred = true
            }
            return arguments.dropLast() == ["rollback"]
                || arguments.dropLast() == ["destroy", "-d"]
        }
        guard let dataset = datasets[target] else { return false }
        switch arguments[0] {
        case "set": set(arguments[1], target)
        case "mount" where !dataset.isMounted && dataset.properties["canmount"] != "off":
            datasets[target]?.isMounted = true
        case "unmount" where dataset.isMounted: datasets[target]?.isMounted = false
        case "destroy" where !snapshots.contains { $0.dataset == target }: datasets[target] = nil
        case "promote":
            guard let place = snapshots.firstIndex(where: { $0.name == dataset.origin })
            else { return false }
            let holder = snapshots[place].dataset
            move(from: holder, to: target, upTo: place)
            let earlier = datasets[holder]?.origin
            datasets[target]?.origin = earlier
            datasets[holder]?.origin = dataset.origin
        default: return false
        }
        return true
    }

    private mutating func set(_ setting: String, _ dataset: String) {
        let parts = setting.split(separator: "=").map(String.init)
        datasets[dataset]?.properties[parts[0]] = parts[1]
    }

    private mutating func move(from source: String, to target: String, upTo last: Int) {
        for place in snapshots.indices where place <= last && snapshots[place].dataset == source {
            snapshots[place].dataset = target
        }
    }
}
