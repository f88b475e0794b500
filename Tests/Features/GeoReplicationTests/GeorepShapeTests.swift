import FeatureAPI
import FoundationEssentials
import Testing

/// GlusterD2's client reads and writes these JSON formats.
struct GeorepShapeTests {
    @Test func aRequestUsesGD2FieldNames() throws {
        let text = """
            {"mastervol": "gv0", "remoteuser": "root", "remotevol": "copy", "force": false,
             "remotehosts": [{"peerid": "p", "host": "far1"}]}
            """
        let spec = try JSONDecoder().decode(GeorepCreateReq.self, from: Data(text.utf8))
        #expect(spec.volume == "gv0" && spec.remoteVolume == "copy")
        #expect(spec.remoteHosts.first?.host == "far1")
    }

    @Test func allWorkerFieldsAreStrings() throws {
        var worker = GeorepWorker(host: "h1", peerID: "p", brick: "/b", status: "Active")
        (worker.lastSynced, worker.failures, worker.isCheckpointDone) = (60, 2, true)
        let json = try JSONEncoder().encode(worker)
        let fields = try JSONDecoder().decode([String: String].self, from: json)
        #expect(
            fields["last_synced"] == "1970-01-01T00:01:00Z" && fields["checkpoint_time"] == "N/A")
        #expect(try JSONDecoder().decode(GeorepWorker.self, from: json) == worker)
    }

    @Test func aSessionUsesGD2FieldNames() throws {
        var session = GeorepSession(
            volumeID: "m", volume: "gv0", remoteUser: "ann", remoteHosts: [GeorepHost("far1")],
            remoteVolumeID: "r", remoteVolume: "copy", state: .started, options: [:])
        session.workers = [GeorepWorker(host: "h1", peerID: "p", brick: "/b", status: "Active")]
        #expect(session.remote == "ann@far1::copy")
        let json = String(decoding: try JSONEncoder().encode(session), as: UTF8.self)
        for part in [
            #""master_volume":"gv0""#, #""monitor_status":"Started""#, #""worker_status":"Active""#,
        ] { #expect(json.contains(part)) }
    }
}
