import Formats
import GlusterModel
import HTTPTypes
import Testing

@testable import RESTControl

@Suite struct MetricsTests {
    @Test func bricksOfDeadNodesAreNotOnline() async throws {
        try await RESTFixture.with { rest in
            let peers = [2, 3, 4].map { PeerID(high: $0, low: $0) }
            try await rest.addVolume(
                "gv0", state: .started, bricksOn: peers,
                layout: .replicate(copies: 3, arbiter: false))
            try await rest.addVolume("elsewhere", state: .started, bricksOn: [peers[1]])
            try await rest.setAlive(peers[0])
            let text = String(decoding: try await rest.send(.get, "/metrics").body, as: UTF8.self)
            for line in [
                #"gd2_volume_bricks_online{volume="gv0"} 1.0"#,
                #"gd2_volume_writable{volume="gv0"} 0.0"#,
                #"gd2_brick_up{brick="/bricks/gv0",volume="gv0"} 1.0"#,
                #"gd2_volumes{state="started"} 2.0"#,
                #"gd2_program_up{program="gd2-pmap"} 0.0"#,
            ] { #expect(text.contains(line)) }
            // Another node's volume is reported only while all of its nodes are offline.
            #expect(text.contains(#"gd2_volume_writable{volume="elsewhere"} 0.0"#))
            try await rest.addPeer("n3", number: 3)
            try await rest.setAlive(peers[1])
            let later = try await rest.send(.get, "/metrics").body
            #expect(!String(decoding: later, as: UTF8.self).contains("elsewhere"))
        }
    }

    @Test(arguments: [
        ("/metrics", "198.51.100.7", 200), ("/metrics", "198.51.101.7", 401),
        ("/v1/volumes", "198.51.100.7", 401),
    ])
    func allowedSubnetGetsMetricsOnly(path: String, address: String, status: Int) async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(.get, path, origin: .network(address))
            #expect(answer.status == status)
        }
    }

    @Test func samplesAreGroupedByMetric() {
        var all = MetricText([MetricSample("a", 1, ["p": "\"\u{301}\r\n"]), MetricSample("b", 2)])
        all.merge(MetricText([MetricSample("a", 3)]).text)
        #expect(
            all.text
                == "# TYPE a gauge\na{p=\"\\\"\u{301}\r\\n\"} 1.0\na 3.0\n# TYPE b gauge\nb 2.0\n")
    }
}
