import Feature
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing
import Transaction

@testable import RESTControl

/// The events that each kind of change stores in its own write.
@Suite struct ChangeEventsTests {
    private static let own = [PeerID(high: 2, low: 2)]
    private static let replacement =
        #"{"src-peerid":"n9","src-brickpath":"/bricks/gv0","dst-peerid":"n10","#
        + #""dst-brickpath":"/bricks/new"}"#

    /// Returns one element per write, oldest first.
    private static func stored(_ rest: RESTFixture) async throws -> [StoredEvents] {
        try await rest.store.list(prefix: rest.store.identity().keys.events).values
            .sorted { $0.createRevision < $1.createRevision }
            .map { try RecordCoding.decode(StoredEvents.self, from: $0.value) }
    }

    private static func events(_ rest: RESTFixture) async throws -> [StoredEvent] {
        try await stored(rest).flatMap(\.events)
    }

    /// Runs `change` on the started volume gv0 as the route of a feature, and returns the events.
    private static func events(
        ofFeature change:
            @escaping @Sendable (Volume, RouteCall, any VolumeCore) async throws -> Void
    ) async throws -> [StoredEvent] {
        let route = APIRoute<String, Void, Void>("Turn", .post, "/v1/volumes/{volume}/turn", "")
            .change { _, _ in
                DryRunInfo(changes: [])
            } answer: { call, core in
                try await change(core.volume(call.volume), call, core)
            }
        let part = ControlPart(
            Feature(name: "turner"), dependents: nil, credentials: nil, routes: [route])
        var found: [StoredEvent] = []
        // No node reports, so a change that waits for nodes times out after its write.
        try await RESTFixture.with(steps: SetOfThree.Nodes(), convergence: .zero, features: [part])
        {
            rest in
            try await rest.addVolume("gv0", state: .started, bricksOn: own)
            _ = try await rest.send(.post, "/v1/volumes/gv0/turn")
            found = try await events(rest)
        }
        return found
    }

    @Test func startStopAndRenameAreEventsButASecondStartIsNot() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            for (verb, body) in [
                ("start", ""), ("start", #"{"force-start-bricks":true}"#), ("stop", ""),
                ("rename", #"{"name":"gv1"}"#),
            ] {
                let answer = try await rest.send(.post, "/v1/volumes/gv0/\(verb)?async", body: body)
                #expect(answer.status == 202, "\(verb)")
            }
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == ["volume.started", "volume.stopped", "volume.renamed"])
            #expect(events.map { $0.data["volume.name"] } == ["gv0", "gv0", "gv1"])
            #expect(events.last?.data["volume.old-name"] == "gv0")
            #expect(try await Self.stored(rest).allSatisfy { $0.by == "uid 0" })
        }
    }

    @Test func onlyOptionsThatChangeAreEvents() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            let (path, key) = ("/v1/volumes/gv0/options", "network.ping-timeout")
            for _ in 1...2 {
                _ = try await rest.send(.post, path, body: #"{"options":{"\#(key)":"9"}}"#)
            }
            _ = try await rest.send(.delete, path, body: #"{"options":["\#(key)"]}"#)
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == ["volume.options.set", "volume.options.reset"])
            #expect(events.first?.data[key] == "9" && events.last?.data["options"] == key)
        }
    }

    @Test func networkEventNamesAllNetworks() async throws {
        try await RESTFixture.with { rest in
            let body = #"{"name":"back","subnets":["10.0.1.0/24"]}"#
            #expect(try await rest.send(.post, "/v1/networks", body: body).status == 201)
            #expect(try await rest.send(.delete, "/v1/networks/back").status == 204)
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == ["networks.changed", "networks.changed"])
            #expect(events.map(\.data) == [["networks": "back"], ["networks": ""]])
        }
    }

    @Test(arguments: [(2, [String]()), (3, ["volume.brick.replaced"])])
    func replacementIsAnEventOnceAllNodesSupportEvents(schema: Int, names: [String]) async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: schema)
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 10])
            let answer = try await rest.send(
                .post, "/v1/volumes/gv0/replacebrick", body: Self.replacement)
            try await reported
            #expect(answer.status == 200)
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == names)
            #expect(events.allSatisfy { $0.data["volume.bricks"] == "3" })
        }
    }

    @Test func undoneChangeHasOnlyTheEventOfItsJob() async throws {
        try await SetOfThree.with(steps: SetOfThree.Nodes(isBroken: true)) { rest in
            try await rest.write(schema: 3)
            _ = try await rest.send(.post, "/v1/volumes/gv0/replacebrick", body: Self.replacement)
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == ["job.failed"])
            #expect(events.first?.data["job.operation"] == "replace-brick")
            #expect(events.first?.data["error"] != nil)
        }
    }

    @Test func cancelledWaitIsAnEvent() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            let job = try await rest.send(.post, "/v1/volumes/gv0/start?async").value(JobInfo.self)
            #expect(try await rest.send(.post, "/v1/jobs/\(job.id)/cancel").status == 200)
            let events = try await Self.events(rest)
            #expect(events.map(\.name) == ["volume.started", "job.cancelled"])
            #expect(events.last?.data["job.id"] == job.id)
        }
    }

    @Test func snapshotJobHasOnlyItsOwnEvent() async throws {
        let events = try await Self.events { volume, call, core in
            let change = FeatureChange(operation: "restore-snapshot", steps: [], records: [:])
            try await core.execute(change, "turner", of: volume, for: call)
        }
        #expect(events.map(\.name) == ["snapshot.restored"])
        #expect(events.first?.data["job.operation"] == "restore-snapshot")
        #expect(events.first?.data["job.object"] == "volume/gv0")
    }

    @Test func eventsOfATaskGetTheVolumesName() async throws {
        let events = try await Self.events { volume, call, core in
            let task = VolumeTask(id: "t", command: "", startedMs: 1, for: volume.topology)
            let event = FeatureEvent("turning.started", gluster: "TURN", data: ["speed": "1"])
            try await core.setTask(task, for: "turner", of: volume, events: [event], for: call)
        }
        let event = try #require(events.first)
        #expect(event.name == "turning.started" && event.gluster == "TURN")
        #expect(event.data["speed"] == "1" && event.data["volume.name"] == "gv0")
    }

    @Test func aSnapshotVolumeEmitsOnlySnapshotEvents() async throws {
        let events = try await Self.events { origin, call, core in
            var hidden = origin
            hidden.head.id = VolumeID(high: 9, low: 9)
            hidden.head.name = try VolumeName(validating: "hidden")
            hidden.head.state = .created
            hidden.head.snapshot = ServedSnapshot(
                name: try VolumeName(validating: "snap"), id: hidden.head.id, origin: origin.id)
            hidden.topology.bricks[0].path = try BrickPath(validating: "/snapshots/b")
            try await core.adopt(hidden, with: .prepareBricks, nil, for: call)
            try await core.release(core.volume("hidden"), then: [], for: call)
        }
        #expect(events.map(\.name) == ["snapshot.activated", "snapshot.deactivated"])
        #expect(events.allSatisfy { $0.data["snapshot.name"] == "snap" })
    }
}
