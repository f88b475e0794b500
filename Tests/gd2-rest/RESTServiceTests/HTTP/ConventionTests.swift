import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import HelperProgram
import Hummingbird
import RESTAPI
import StoreAPI
import StoreTesting
import TemporaryFolder
import Testing

@testable import RESTControl
@testable import RESTGateway

/// What HTTP clients expect of any API: preconditions, pages, compression and back pressure.
@Suite struct ConventionTests {
    private static let own = [PeerID(high: 2, low: 2)]

    @Test func onlyOneConcurrentChangeWithTheSameETagSucceeds() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            let tag = try #require(try await rest.send(.get, "/v1/volumes/gv0").headers[.eTag])
            let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                for number in 1...4 {
                    let body = #"{"options": {"network.ping-timeout": "\#(number)"}}"#
                    group.addTask {
                        try await rest.send(
                            .post, "/v1/volumes/gv0/options", body: body, headers: [.ifMatch: tag]
                        ).status
                    }
                }
                return try await group.reduce(into: [Int]()) { $0.append($1) }
            }
            #expect(statuses.sorted() == [200, 412, 412, 412])
            #expect(
                try await rest.send(.delete, "/v1/volumes/gv0", headers: [.ifMatch: tag]).status
                    == 412)
            #expect(try await rest.send(.get, "/v1/volumes/gv0/options").headers[.eTag] != tag)
        }
    }

    @Test func pagesDoNotShiftWhenAVolumeIsAdded() async throws {
        try await RESTFixture.with { rest in
            for name in ["b", "b-1", "b0", "c", "d"] {
                try await rest.addVolume(name, bricksOn: Self.own)
            }
            var (next, pages): (String?, [[String]]) = ("/v1/volumes?limit=2", [])
            while let path = next, pages.count < 5 {
                let answer = try await rest.send(.get, path)
                pages.append(try answer.value([VolumeInfo].self).map(\.name))
                next = HTTPField.Name("Link").flatMap { answer.headers[$0] }.map {
                    String($0.dropFirst().prefix { $0 != ">" })
                }
                try await rest.addVolume("a\(pages.count)", bricksOn: Self.own)
            }
            #expect(pages == [["b", "b-1"], ["b0", "c"], ["d"]])
            #expect(try await rest.send(.get, "/v1/peers?limit=-1").status == 400)
        }
    }

    @Test func aLongListIsStreamedCompletely() async throws {
        try await RESTFixture.with { rest in
            let names = (0...RESTControl.Limits.volumesSentInOneGo).map { "v\(1_000 + $0)" }
            for name in names { try await rest.addVolume(name, bricksOn: Self.own) }
            let answer = try await rest.send(.get, "/v1/volumes")
            #expect(answer.headers[.contentLength] == nil)
            #expect(try answer.value([VolumeInfo].self).map(\.name) == names)
        }
    }

    @Test func longResponsesAreCompressedForClientsThatAcceptIt() async throws {
        try await RESTFixture.with { rest in
            func get(_ headers: HTTPFields) async throws -> Data {
                try await rest.send(.get, "/endpoints", headers: headers, origin: .network("")).body
            }
            let plain = try await get([:])
            #expect(try await get([.userAgent: "x", .acceptEncoding: "gzip; q=0"]) == plain)
            #expect(try await get([.acceptEncoding: "deflate, gzip"]) == plain)
            let packed = try await get([.userAgent: "x", .acceptEncoding: "br, GZIP;q=0.5"])
            try await TemporaryFolder.with { directory in
                try packed.write(to: URL(filePath: directory + "/a.gz"))
                let gzip = HelperProgram(
                    path: "/bin/gzip", environment: [:], time: .untilTheTestEnds,
                    outputBytes: 1 << 20)
                let unpacked = try await gzip.run(["-dc", directory + "/a.gz"], errors: .combined)
                #expect(Data(unpacked.output) == plain)
            }
        }
    }

    @Test func networkOverloadDoesNotBlockLocalCallers() async throws {
        let (load, remote) = (RequestLoad(atMost: 1), Caller(origin: .network("")))
        let refusal = try await load.admitting(remote) {
            try await load.admitting(Caller(origin: .local(uid: 0, gid: 0))) {}
            return await #expect(throws: GD2Error.self) { try await load.admitting(remote) {} }
        }
        let response = Response.failure(try #require(refusal))
        #expect(response.status.code == 429 && response.headers[.retryAfter] == "1")
        try await load.admitting(remote) {}
    }

    @Test func pathParametersAreDecodedOnce() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            #expect(try await rest.send(.get, "/v1/volumes/%67v0").status == 200)
            #expect(try await rest.send(.get, "/v1/volumes/%2567v0").status == 404)
            let signed = try await rest.send(.get, "/v1/volumes/a%+1")
            #expect(String(decoding: signed.body, as: UTF8.self).contains("a%+1"))
            let option = try await rest.send(.get, "/v1/volumes/gv0/options/network%2Eping-timeout")
            #expect(try option.value(VolumeOptionInfo.self).name == "network.ping-timeout")
        }
    }

    @Test(arguments: ["?dryrun=true", "?dry_run=true", "?dryRun", "/options?options=user.a"])
    func mistypedParameterChangesNothing(suffix: String) async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            let refusal = try await rest.send(.delete, "/v1/volumes/gv0" + suffix)
            #expect(refusal.status == 400)
            #expect(String(decoding: refusal.body, as: UTF8.self).contains("unknown parameter"))
            #expect(try await rest.send(.get, "/v1/volumes/gv0").status == 200)
            #expect(try await rest.send(.delete, "/v1/volumes/gv0?dry-run&_=1").status == 200)
        }
    }

    @Test func stopAcceptsAnyBody() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", state: .started, bricksOn: Self.own)
            #expect(
                try await rest.send(.post, "/v1/volumes/gv0/stop?async", body: "{").status == 202)
        }
    }

    @Test(arguments: [("gluster_shared_storage", 400), ("gv0", 200)], [false, true])
    func sharedStorageKeyIsReserved(volume: (String, Int), deletes: Bool) async throws {
        let (name, status) = volume
        try await RESTFixture.with { rest in
            try await rest.addVolume(name, bricksOn: Self.own)
            let body = #"{"metadata": {"shared-storage": "x"}, "delete-metadata": \#(deletes)}"#
            let response = try await rest.send(.post, "/v1/volumes/\(name)/edit", body: body)
            #expect(response.status == status)
        }
    }

    @Test func metadataIsEditedAsInGD2() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: Self.own)
            for (body, status) in [
                (#"{"metadata": {"a": "1", "b": "2"}}"#, 200), (#"{"metadata": {"_c": ""}}"#, 400),
                (#"{"metadata": {"a": ""}, "delete-metadata": true}"#, 200),
            ] {
                #expect(
                    try await rest.send(.post, "/v1/volumes/gv0/edit", body: body).status == status)
            }
            #expect(
                try await rest.send(.get, "/v1/volumes/gv0").value(VolumeInfo.self).metadata == [
                    "b": "2"
                ])
        }
    }
}
