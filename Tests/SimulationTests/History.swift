import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

/// Records the true history, which no simulated program can see, and checks the invariants.
final class History {
    private(set) var violations: [String] = []
    var noticed: () -> Void = {}
    private var jobs: [JobID: JobRecord] = [:]
    private var created: Set<VolumeID> = []
    private var deleted: Set<VolumeID> = []
    private var removedKeys: Set<String> = []
    private var debris: Set<BrickPlace> = []
    private var lastSignIn: [BrickPlace: Int32] = [:]
    /// The newest revision that each node's gd2-brickd has seen.
    private var newestSeen: [Int: Int64] = [:]
    /// The number of membership steps that the planner ran.
    var steps = 0
    /// The number of steps that were deferred to their nodes.
    var leftCount = 0
    private(set) var answers = 0

    struct BrickPlace: Hashable {
        var node: Int
        var path: BrickPath
    }

    func violated(_ what: String) {
        violations.append(what)
        noticed()
    }

    var committedCount: Int { jobs.values.count(where: \.isCommitted) }
    var undoneCount: Int { jobs.values.count { $0.state == .failed } }

    // MARK: Checks during the run

    /// A transaction's job is written together with its journal.
    func written(_ change: Change) {
        removedKeys.formUnion(change.deletes)
        leftCount += change.puts.count { $0.key.hasPrefix(Store.keys.pendingCleanups) }
        for value in change.puts where value.key.hasPrefix(Store.keys.jobs) {
            guard let job = try? RecordCoding.decode(JobRecord.self, from: value.value),
                let before = jobs.updateValue(job, forKey: job.id)
            else { continue }
            if before.state.hasEnded { violated("transaction \(job.id) goes on after its end") }
            if before.isCommitted, !job.isCommitted {
                violated("transaction \(job.id) was committed and undone")
            }
            if job.state == .done, !job.isCommitted {
                violated("transaction \(job.id) ended without its commit")
            }
        }
    }

    func acknowledgedCreate(_ volume: VolumeID) { created.insert(volume) }
    func acknowledgedDelete(_ volume: VolumeID) { deleted.insert(volume) }

    func signedIn(_ place: BrickPlace, pid: Int32) {
        lastSignIn[place] = max(lastSignIn[place] ?? 0, pid)
    }

    /// Records that a client got the port of process `pid`. Later processes have higher PIDs.
    func answered(_ place: BrickPlace, pid: Int32) {
        answers += 1
        if let last = lastSignIn[place], pid < last {
            violated("the port of \(place.path) of node \(place.node) is of \(pid), not of \(last)")
        }
    }

    func seen(_ revision: Int64, by node: Int) {
        newestSeen[node] = max(newestSeen[node] ?? 0, revision)
    }

    /// Records that gd2-brickd stopped a process based on the view at `revision`.
    func ended(_ path: BrickPath, by revision: Int64, of node: Int) {
        guard let newest = newestSeen[node], revision < newest else { return }
        violated("\(path) of node \(node) was ended by revision \(revision), not \(newest)")
    }

    // MARK: Checks at rest

    func checkAtRest(_ world: World) {
        guard !world.scheduler.isHalted else { return }
        checkTransactions(world)
        checkVolumes(world)
        checkMarks(world)
        checkProcesses(world)
        world.etcd.checkAtRest(world)
    }

    private func checkTransactions(_ world: World) {
        for record in world.store.journals {
            violated("transaction \(record.id) does not end: \(record.operation) \(record.phase)")
        }
        for entry in world.store.values.below(Store.keys.locks) {
            violated("a lock is left: \(entry.key)")
        }
        for left in world.store.pendingCleanups {
            violated("node \(left.peer.low - 1) has not cleaned up \(left.step)")
        }
    }

    /// A dead node must not keep a transaction from finishing, or keep its object locked.
    func checkNobodyWaits(_ world: World, begunBefore revision: Int64) {
        for entry in world.store.values.below(Store.keys.transactions)
        where !entry.key.hasPrefix(Store.keys.pendingCleanups) && entry.createRevision <= revision {
            violated("somebody waits for the dead: \(entry.key)")
        }
        for entry in world.store.values.below(Store.keys.locks)
        where entry.createRevision <= revision {
            violated("a lock waits for the dead: \(entry.key)")
        }
    }

    private func checkVolumes(_ world: World) {
        let volumes = Set(world.store.volumes.map(\.id))
        for volume in created
        where !volumes.contains(volume) && !removedKeys.contains(Store.keys.volumeHead(volume)) {
            violated("volume \(volume) was made and is lost")
        }
        for volume in deleted where volumes.contains(volume) {
            violated("volume \(volume) was deleted and is there")
        }
    }

    /// Each brick has its volume's ID, and no other directory has a volume ID.
    private func checkMarks(_ world: World) {
        var owners: [BrickPlace: VolumeID] = [:]
        for volume in world.store.volumes {
            for brick in volume.topology.bricks {
                let place = BrickPlace(node: Int(brick.peer.low) - 1, path: brick.path)
                if let other = owners.updateValue(volume.id, forKey: place) {
                    violated("\(place) is a brick of \(volume.id) and of \(other)")
                }
                let found = world.nodes[place.node].disk.marks[brick.path]?.volume
                if found != volume.id {
                    let what = found.map { "bears the mark of \($0)" } ?? "bears no mark"
                    violated("\(place), a brick of \(volume.id), \(what)")
                }
            }
        }
        for node in world.hosts {
            for path in node.disk.marks.keys.sorted() {
                let place = BrickPlace(node: node.index, path: path)
                if let volume = node.disk.marks[path]?.volume, owners[place] == nil {
                    violated("\(place) bears a mark of \(volume), which has no such brick")
                }
            }
        }
    }

    /// No directory has an orphaned volume ID, which is the ID of a missing volume that no
    /// transaction or pending cleanup will remove.
    func checkDebris(_ world: World) {
        let store = world.store
        for node in world.hosts {
            for path in node.disk.marks.keys.sorted() {
                guard let volume = node.disk.marks[path]?.volume,
                    store.values[Store.keys.volumeHead(volume)] == nil,
                    !store.journals.flatMap(\.steps).contains(where: {
                        $0.arguments.volume == volume
                    }),
                    !store.pendingCleanups.contains(where: {
                        $0.peer == node.peer && $0.step.arguments.volume == volume
                    }), debris.insert(BrickPlace(node: node.index, path: path)).inserted
                else { continue }
                violated("\(path) of node \(node.index) bears a mark of \(volume) for ever")
            }
        }
    }

    /// Each brick of a started volume has one process with a known port. No other processes run.
    private func checkProcesses(_ world: World) {
        for node in world.hosts {
            var wanted: [BrickPath: VolumeID] = [:]
            for volume in world.store.volumes where volume.head.state == .started {
                for brick in volume.bricks(of: node.peer) {
                    wanted[brick.path] = volume.id
                }
            }
            let live = node.bricks.processes.filter(\.isAlive)
            for process in live where wanted[process.path] != process.volume {
                violated("a process of \(process.volume) runs on node \(node.index)")
            }
            for path in wanted.keys.sorted() {
                let port = live.first { $0.path == path }?.port
                if port == nil || node.pmap?.port(of: path) != port {
                    violated("brick \(path) of node \(node.index) is not served")
                }
            }
        }
    }
}
