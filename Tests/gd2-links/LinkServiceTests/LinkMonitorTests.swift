import Formats
import Networks
import Testing

@testable import LinkService

/// Hosts are numbers. The monitor runs on host 1.
@Suite struct LinkMonitorTests {
    private func address(_ host: Int) throws -> IPAddress {
        try #require(IPAddress("10.0.0.\(host)"))
    }

    private func process(
        _ role: GlusterProcess.Role = .client, sets: [[Int]] = [[2, 3, 4]], links: [Int]? = nil,
        type: String = "replicate", options: [String: String] = [:]
    ) throws -> GlusterProcess {
        var volfile = Volfile()
        for hosts in sets {
            var cluster = Xlator("set", "cluster/\(type)")
            for (key, value) in options { cluster[key] = value }
            for host in hosts {
                var client = Xlator("client-\(volfile.xlators.count)", "protocol/client")
                client["remote-host"] = "10.0.0.\(host)"
                cluster.subvolumes.append(client.name)
                volfile.xlators.append(client)
            }
            volfile.xlators.append(cluster)
        }
        var made = GlusterProcess(pid: 7, role: role, volumes: ["gv0"])
        made.layout = BrickSets([volfile]) { name in IPAddress(name).map { Set([$0]) } }
        for (index, host) in (links ?? Array(sets.joined())).enumerated() {
            made.links.append(
                Link(inode: UInt32(index), descriptor: 9, host: try address(host), port: 49_152))
        }
        return made
    }

    /// Returns the round in which each host is disconnected. `outages` are in rounds, too.
    private func closed(
        _ process: GlusterProcess, _ outages: [Int: Range<Int>],
        beside others: [GlusterProcess] = [], releasesLocks: Bool = true
    ) throws
        -> [Int: Int]
    {
        var inventory = Inventory()
        inventory.processes = [process] + others
        inventory.localAddresses = [try address(1)]
        inventory.findNodes(peers: Set(try [2, 3, 4].map(address)))
        let established = Set(inventory.processes.flatMap(\.links).map(\.inode))
        var monitor = LinkMonitor()
        monitor.releasesLocks = releasesLocks
        var result: [Int: Int] = [:]
        for round in 0..<99 {
            let now = Limits.round * round
            for due in monitor.linksToClose(in: inventory, established: established, now: now) {
                for link in due.links { result[Int(link.host.bytes[3])] = round }
            }
            for probe in monitor.probes(for: inventory, now: now)
            where outages[Int(probe.host.bytes[3])]?.contains(round) != true {
                monitor.probeSucceeded(probe.host, at: now)
            }
        }
        return result
    }

    @Test func deadServerIsDisconnectedThirteenRoundsAfterItsLastResponse() throws {
        #expect(try closed(process(), [4: 9..<99]) == [4: 21])
        #expect(try closed(process(sets: [[1, 2, 4]]), [4: 9..<99]) == [4: 21])
    }

    @Test func lostProbesAndFirewallsCloseNothing() throws {
        #expect(try closed(process(), [4: 9..<20]).isEmpty)
        #expect(try closed(process(), [4: 0..<99]).isEmpty)
    }

    @Test func ownOutageClosesNothingThoughNodesLeaveAndReturnAtDifferentTimes() throws {
        for role in [GlusterProcess.Role.client, .brick, .healer] {
            #expect(try closed(process(role), [2: 13..<70, 3: 13..<70, 4: 12..<75]).isEmpty)
        }
    }

    @Test func clientWaitsUnlessEverySetKeepsItsQuorum() throws {
        var unknown = try process()
        unknown.layout = nil
        let clients = try [
            unknown, process(type: "distribute"), process(sets: [[3, 4]]), process(links: [3, 4]),
            process(sets: [[2, 3, 4], [4, 4, 5]]), process(options: ["quorum-count": "3"]),
            process(sets: [[2, 3, 4], [2, 3, 4]], links: [2, 3, 3, 4, 4]),
            process(sets: [[2, 3, 5, 4, 4]], type: "disperse", options: ["redundancy": "1"]),
        ]
        for client in clients { #expect(try closed(client, [4: 9..<99]).isEmpty) }
    }

    @Test func dispersedSetLosesUpToItsRedundancy() throws {
        let client = try process(
            sets: [[2, 2, 3, 3, 4, 4]], type: "disperse", options: ["redundancy": "2"])
        #expect(try closed(client, [4: 9..<99]) == [4: 21])
        #expect(try closed(client, [3: 9..<99, 4: 9..<99]).isEmpty)
    }

    @Test func brickDisconnectsNodesButNoOtherClients() throws {
        let brick = try process(.brick, sets: [[1, 2, 3]], links: [2, 3, 4, 100])
        #expect(try closed(brick, [3: 9..<99, 4: 9..<99, 100: 9..<99]) == [3: 21, 4: 21])
        #expect(try closed(brick, [2: 9..<99, 3: 9..<99]).isEmpty)
    }

    @Test func brickKeepsLocksIfConfiguredOrIfAnotherBrickIsOffline() throws {
        let brick = try process(.brick, sets: [[1, 2, 3]], links: [2, 3])
        let (whole, degraded) = try (process(.healer, links: [1, 2]), process(.healer, links: [1]))
        #expect(try closed(brick, [3: 9..<99], beside: [whole]) == [3: 21])
        #expect(try closed(brick, [3: 9..<99], beside: [degraded]).isEmpty)
        #expect(try closed(brick, [3: 9..<99], releasesLocks: false).isEmpty)
        #expect(try closed(process(), [4: 9..<99], releasesLocks: false) == [4: 21])
    }

    @Test func oldGraphNeitherDelaysFailoverNorHidesAMissingBrick() throws {
        #expect(try closed(process(links: [2, 2, 3, 3, 4, 4]), [4: 9..<99]) == [4: 21])
        let degraded = try process(sets: [[2, 2, 4]], links: [2, 2, 4, 4])
        #expect(try closed(degraded, [4: 9..<99]).isEmpty)
    }

    @Test(arguments: [[2, 3, 4], [2, 2, 3, 4], [1, 2, 3, 4]])
    func snapdDoesNotCountAsABrick(links: [Int]) throws {
        var client = try process(links: links)
        client.layout?.snapdLinks = 1
        let waits = try closed(client, [4: 9..<99]).isEmpty
        #expect(waits == (links.count == 3))
    }

    @Test func addedBricksChangeTheFootprint() throws {
        let (before, after) = try (process(), process(sets: [[2, 3, 4], [2, 3, 4]]))
        #expect(Inventory().footprint(of: before) != Inventory().footprint(of: after))
    }

    @Test func commandLineGivesRoleAndVolume() {
        func parse(_ arguments: String...) -> GlusterProcess? {
            GlusterProcess(pid: 7, arguments: arguments)
        }
        #expect(parse("--volfile-id=/gv0", "/mnt")?.volumes == ["gv0"])
        #expect(parse("--volfile-id", "tls/gv0.h1.bricks-a")?.role == .brick)
        #expect(parse("--volfile-id", "shd/")?.role == .healer)
        #expect(parse("--volfile-id", "quotad/")?.volumes == ["quotad/"])
        #expect(parse("-f", "own.vol") == nil)
    }
}
