import GlusterModel
import HTTPTypes
import RESTAPI
import Testing
import VolumeData

@testable import RESTControl

/// The routes that the web page reads instead of whole lists.
@Suite struct VolumeListTests {
    private static let own = [PeerID(high: 2, low: 2)]

    @Test func listIsFilteredAndPagedWithinTheCallersVolumes() async throws {
        try await RESTFixture.with { rest in
            for name in ["Web-b", "db", "web-a"] {
                try await rest.addVolume(name, bricksOn: Self.own)
            }
            // A started volume would wait for the fixture's missing gd2-brickd.
            try await rest.addVolume("web-c", state: .stopped, bricksOn: Self.own)
            let cases = [
                "search=WEB&limit=2": ["Web-b", "web-a"], "show=started": [], "show=unhealthy": [],
                "show=stopped&search=-&node=n1": ["Web-b", "web-a", "web-c"], "volume=web": [],
                "volume=db": ["db"],
            ]
            for (query, names) in cases {
                let found = try await rest.send(.get, "/v1/health/volumes?\(query)")
                #expect(try found.value([VolumeHealthInfo].self).map(\.name) == names, "\(query)")
            }
            #expect(try await rest.send(.get, "/v1/health/volumes?show=ill").status == 400)
            let ann = try await rest.addUser("ann", .viewer, volumes: "web-*")
            let summary = try await rest.send(as: ann, .get, "/v1/health/summary")
                .value(HealthSummary.self)
            #expect(summary.volumes == 2 && summary.conditions.isEmpty)
            for path in ["samples", "volumes/db/samples"] {
                #expect(try await rest.send(as: ann, .get, "/v1/\(path)").status == 403)
            }
        }
    }

    @Test func samplesOfAnUnresponsiveNodeAreGaps() async throws {
        try await RESTFixture.with { rest in
            let info = try await rest.send(.get, "/v1/samples?range=Day").value(SamplesInfo.self)
            #expect(info.missingNodes == ["n1"] && info.samples.count == 144)
            #expect(info.samples.allSatisfy { $0 == SamplesInfo.Sample(time: $0.time) })
            #expect(try await rest.send(.get, "/v1/samples?range=week").status == 400)
        }
    }

    @Test func volumeCountsEachWriteOnceAndNeedsEverySet() throws {
        let volume = try SurveyedVolume.sample(sets: 2).volume
        func sample(of bricks: some Sequence<Brick>) -> UsageSample? {
            let part = UsageSample(read: 1, written: 10, used: 30, capacity: 100)
            let series = Dictionary(grouping: bricks, by: \.peer).mapValues { bricks in
                bricks.map {
                    SampleSeries(index: $0.index, fileSystem: UInt64($0.index), samples: [part])
                }
            }
            return SampleRoutes.sample(of: volume, series, step: 0)
        }
        let bricks = volume.topology.bricks
        #expect(sample(of: bricks) == UsageSample(read: 6, written: 20, used: 60, capacity: 200))
        #expect(sample(of: bricks[1..<5])?.written == 20)
        #expect(sample(of: bricks[..<3]) == UsageSample())
        #expect(VolumeHealthRoute.layout(of: volume.topology) == "2 x replica 3")
    }

    @Test func summaryListsTheLeastHealthyThenTheFullest() {
        let volumes = (0..<20).map { number in
            var info = VolumeHealthInfo(id: "", name: "v\(number)", state: "started")
            info.condition = [3: "degraded", 5: "unavailable"][number] ?? "healthy"
            info.size = SizeInfo(capacity: 100, used: UInt64(number))
            return info
        }
        let summary = VolumeHealthRoute.summary(of: volumes, among: 30)
        #expect(summary.worst.count == 10)
        #expect(summary.worst.prefix(3).map(\.name) == ["v5", "v3", "v19"])
        #expect(summary.conditions == ["healthy": 18, "degraded": 1, "unavailable": 1])
    }
}
