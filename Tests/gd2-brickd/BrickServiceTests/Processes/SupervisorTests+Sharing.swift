import BrickAPI
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Synchronization
import Testing
import VolumeOptions

@testable import BrickService

extension SupervisorTests {
    private func multiplexed(_ volumes: [Volume], limit: Int = 250) -> ClusterState {
        for port in 49_152..<49_170 { host.setServing(port) }
        var state = state(volumes)
        state.clusterOptions = [
            ClusterOptions.multiplexKey: "on", "cluster.max-bricks-per-process": "\(limit)",
        ]
        return state
    }

    /// Waits for processes with these numbers of bricks.
    private func expect(
        _ supervisor: Supervisor, has counts: [Int],
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        try await expect(
            "processes with \(counts) bricks",
            {
                await Dictionary(grouping: supervisor.ports, by: \.pid).values.map(\.count).sorted()
                    == counts
            }, sourceLocation: sourceLocation)
    }

    @Test func openFileLimitCapsBricksPerProcess() async throws {
        let supervisor = Supervisor(
            host: host, command: command, plan: ProcessPlan(peer: own, daemons: []),
            incarnation: IncarnationID(high: 0, low: 1), log: .init(label: "test"), openFiles: 1_024
        )
        try await with(supervisor) {
            await supervisor.update(
                multiplexed([try volume("a", 1), try volume("b", 2)], limit: 250))
            try await expect(supervisor, has: [2, 2])
        }
    }

    @Test func bricksShareProcessesUpToTheLimit() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(
                multiplexed([try volume("a", 1), try volume("b", 2)], limit: 3))
            try await expect(supervisor, has: [1, 3])
            #expect(await Set(supervisor.ports.map(\.port)).count == 2)
        }
    }

    @Test(arguments: [
        ("server.root-squash", [2, 2]), ("features.acl", [2, 2]), ("auth.allow", [4]),
        ("performance.io-cache", [2, 2]), ("performance.client-io-threads", [4]), ("user.a", [4]),
        ("cluster.shd-max-threads", [4]), ("disperse.shd-max-threads", [4]),
        ("performance.least-prio-threads", [4]),
    ])
    func differentOptionsKeepVolumesApart(key: String, counts: [Int]) async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            var other = try volume("b", 2)
            other.options[key] = "on"
            await supervisor.update(multiplexed([try volume("a", 1), other]))
            try await expect(supervisor, has: counts)
        }
    }

    @Test func tuningSeparatesVolumesOnlyUpToALimit() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            let volumes = try (1...10).map { (number: UInt64) -> Volume in
                var tuned = try volume("v\(number)", number)
                tuned.options["performance.cache-size"] = "\(number)GB"
                return tuned
            }
            await supervisor.update(multiplexed(volumes))
            try await expect("all bricks start") { await supervisor.ports.count == 20 }
            #expect(host.launches.count == BrickService.Limits.tunedProcesses)
        }
    }

    @Test func brickLogsLinkToTheSharedLogOnlyWhileShared() async throws {
        let (supervisor, volume) = (supervisor([]), try volume("a"))
        try await with(supervisor) {
            await supervisor.update(multiplexed([volume]))
            try await expect(supervisor, has: [2])
            #expect(host.shared.now.links.values.count { $0.contains("/bricks/shared-") } == 2)
            await supervisor.update(state([volume]), changed: [])
            await supervisor.restartIfNeeded(.brick(volume.id, index: 0))
            try await expect(supervisor, has: [1, 1])
            #expect(host.shared.now.links.count == 1)
        }
    }

    @Test func sharedProcessExitsOnlyAfterItsLastBrickStops() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(multiplexed([try volume("a", 1), try volume("b", 2)]))
            try await expect(supervisor, has: [4])
            await supervisor.update(
                multiplexed([try volume("a", 1, state: .stopped), try volume("b", 2)]))
            try await expect("a leaves") {
                host.shared.now.detached.sorted() == ["/bricks/a-0", "/bricks/a-1"]
            }
            #expect(host.running("gluster-").count == 1 && host.launches.count == 1)
            await supervisor.update(multiplexed([]))
            try await expect("nothing is left") {
                host.running("gluster-").isEmpty && host.shared.now.lists.isEmpty
            }
        }
    }

    @Test func bricksComeBackAfterACrashAndAfterBeingDropped() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(multiplexed([try volume("a")]))
            try await expect(supervisor, has: [2])
            host.end(host.launches[0].pid)
            try await expect("another process") { host.launches.count == 2 }
            try await expect(supervisor, has: [2])
            host.shared.state.withLock { ($0.dropped, $0.attached) = (["/bricks/a-1"], []) }
            await supervisor.signedOut("/bricks/a-1")
            try await expect("it is attached again") { host.shared.now.attached.count == 1 }
            #expect(host.launches.count == 2)
        }
    }

    @Test func adoptedProcessLosesOnlyTheBricksOfDeletedVolumes() async throws {
        let (kept, deleted) = (try volume("a", 1), try volume("b", 2))
        let place = SharedProcessID(
            group: ProcessGroup(of: kept), port: 49_152, runDirectory: "/run/gluster")
        #expect(
            SharedProcessID(socket: place.socket, port: 49_152, runDirectory: "/run/gluster")
                == place)
        let pid = try host.addShared(
            (kept.topology.bricks + deleted.topology.bricks).map(\.path), at: place, command)
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(multiplexed([kept]))
            try await expect("b leaves") {
                host.shared.now.detached.sorted() == ["/bricks/b-0", "/bricks/b-1"]
            }
            #expect(await supervisor.ports.map(\.pid) == [pid, pid])
            #expect(host.launches.isEmpty)
        }
    }

    @Test func failedAttachDoesNotAffectOtherBricks() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            host.shared.state.withLock { $0.refuses = true }
            await supervisor.update(multiplexed([try volume("a")]))
            try await expect("it is taken out again") { !host.shared.now.detached.isEmpty }
            host.shared.state.withLock { $0.refuses = false }
            try await expect(supervisor, has: [2])
            #expect(host.launches.count == 1)
        }
    }

    @Test func hungProcessIsStoppedWhenABrickMustDetach() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(multiplexed([try volume("a", 1), try volume("b", 2)]))
            try await expect(supervisor, has: [4])
            host.shared.state.withLock { $0.hangs = true }
            await supervisor.update(multiplexed([try volume("a", 1)]))
            try await expect("it ends") {
                host.advance(by: .seconds(1))
                return !host.isRunning(host.launches[0].pid)
            }
            #expect(host.now >= BrickService.Limits.sharedHang)
        }
    }

    @Test func runningBricksMoveOnlyOnRequest() async throws {
        let (supervisor, volume) = (supervisor([]), try volume("a"))
        try await with(supervisor) {
            await supervisor.update(multiplexed([volume]))
            try await expect(supervisor, has: [2])
            await supervisor.update(state([volume]), changed: [])
            #expect(
                await supervisor.states(of: volume.id).map(\.report.needsRestart) == [true, true])
            await supervisor.restartIfNeeded(.brick(volume.id, index: 0))
            try await expect(supervisor, has: [1, 1])
            #expect(
                await supervisor.states(of: volume.id).map(\.report.needsRestart) == [nil, true])
        }
    }

    @Test(arguments: [("none", 4), ("stop-bricks", 2)])
    func lostServerQuorumStopsBricksOnlyOnRequest(action: String, left: Int) async throws {
        let supervisor = supervisor([])
        try await with(supervisor) {
            var guarded = try volume("b", 2)
            guarded.options["cluster.server-quorum-type"] = "server"
            // A node that is cut off has no current view.
            var state = state([try volume("a", 1), guarded], freshness: .stale(age: nil))
            state.clusterOptions[ClusterOptions.quorumActionKey] = action
            await supervisor.update(state)
            for (quorum, wanted) in [
                (ServerQuorum.doubtful, left), (.met, 4), (.doubtful, 4), (.lost, left), (.met, 4),
            ] {
                await supervisor.update(quorum)
                #expect(
                    await supervisor.slots.all.values.count(where: \.machine.isWanted) == wanted)
            }
        }
    }
}
