import FeatureAPI
import HTTPTypes
import NIOCore
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct UnknownFieldsTests {
    /// Returns the ignored fields, or nil if the request is rejected.
    private func ignored<Path, Body, Answer>(
        _ route: APIRoute<Path, Body, Answer>, _ body: String, query: [String: String] = [:]
    ) -> [String]? {
        var call = APICall(
            caller: Caller(origin: .local(uid: 0, gid: 0)), method: "POST", target: "/",
            parameters: [:], query: query)
        call.body = ByteBuffer(string: body)
        return try? UnknownFields.check(call, of: route.description)
    }

    @Test func misspellingNeverDeletesMore() {
        #expect(ignored(API.trashEmpty, #"{"volname":"old"}"#) == nil)
        #expect(ignored(API.trashEmpty, "{}", query: ["volume": "old"]) == nil)
        #expect(ignored(API.splitBrain, #"{"file":"/a"}"#) == nil)
        #expect(ignored(API.snapshotConfigSet, #"{"settings":{},"volname":"a"}"#) == nil)
        #expect(ignored(API.backupRestore, #"{"overwrite":true,"file":"/a"}"#) == nil)
        let schedule = #"{"schedule":{"every":"1d","keep":{"last":1,"weeks":9}}}"#
        #expect(ignored(API.backupScheduleSet, schedule) == nil)
    }

    @Test func misspellingNeverWidensAccess() {
        #expect(ignored(API.userSet, #"{"role":"operator","volume":["web-*"]}"#) == nil)
        #expect(ignored(API.userTokenCreate, #"{"valid_seconds":60}"#) == nil)
        #expect(ignored(API.userTokenCreate, "", query: ["valid-seconds": "60"]) == nil)
        #expect(ignored(API.webLinkCreate, #"{"as":"vic"}"#) == nil)
        #expect(ignored(API.networkCreate, #"{"name":"a","ssl":"required"}"#) == nil)
        #expect(ignored(API.exportEdit, #"{"guest":true,"readonly":true}"#) == nil)
        for field in [#""read-only":true"#, #""options":{"user":["ann"]}"#] {
            let body = #"{"volume":"a","gateway":"g",\#(field)}"#
            #expect(ignored(API.exportCreate, body) == nil)
        }
    }

    @Test(arguments: ["dry-run", "dry_run", "dryRun"])
    func dryRunIsRejectedInAnyBody(name: String) {
        let body = #"{"volume":"old","\#(name)":true}"#
        #expect(ignored(API.trashEmpty, body) == nil)
        #expect(ignored(API.volumeDelete, body) == nil)
        #expect(ignored(API.volumeStop, body) == nil)
    }

    @Test func otherUnknownFieldsAreListed() {
        #expect(ignored(API.trashEmpty, #"{"volume":"old","a\r\n":1}"#) == ["a??"])
        #expect(ignored(API.backupRestore, #"{"file":"/a"}"#) == ["file"])
        let volume = #"{"name":"a","subvols":[{"type":"distribute","bricks":[],"x":1}]}"#
        #expect(ignored(API.volumeCreate, volume) == ["subvols.0.x"])
    }

    @Test func returnedFieldsCanBeSentBack() {
        let user = #"{"name":"ann","role":"admin","tokens":[]}"#
        #expect(ignored(API.userSet, user) == ["name", "tokens"])
    }

    @Test func likelyMistakesPassOnlyInAReturnedObject() {
        let export = #""guest":true,"options":{"read-only":true}"#
        #expect(ignored(API.exportEdit, "{\(export)}") == nil)
        let wholeExport = #"{\#(export),"gateway":"g"}"#
        #expect(ignored(API.exportEdit, wholeExport) == ["gateway", "options"])
        #expect(ignored(API.userTokenCreate, #"{"expires":3600}"#) == nil)
        #expect(ignored(API.userTokenCreate, #"{"expires":3600,"id":"a"}"#) == ["expires", "id"])
        #expect(ignored(API.snapshotConfigSet, #"{"settings":{},"volumes":["a"]}"#) == nil)
        let config = #"{"settings":{},"volumes":{},"snap-max-soft-limit":90}"#
        #expect(ignored(API.snapshotConfigSet, config) == ["snap-max-soft-limit", "volumes"])
    }

    @Test func falseDryRunIsAccepted() {
        #expect(ignored(API.trashEmpty, #"{"dry-run":false}"#) == [])
        #expect(ignored(API.volumeStop, #"{"dryRun":false}"#) == [])
        #expect(ignored(API.volumeStop, #"{"dry-run":"true"}"#) == nil)
    }

    @Test func nullsAndDictionaryKeysAreKnown() {
        #expect(ignored(API.userSet, #"{"role":"admin","volumes":null}"#) == [])
        #expect(ignored(API.editVolume, #"{"metadata":{"dry-run":"yes"}}"#) == [])
    }

    @Test func longListHidesNoField() {
        let list = String(repeating: "0,", count: Limits.comparedValues)
        let body = #"{"role":"admin","tokens":[\#(list)0],"volume":["a"]}"#
        #expect(ignored(API.userSet, body) == nil)
    }

    @Test(arguments: ["/v1/users/ann", "/v1/users/ann?dry-run=true"])
    func changesAndDryRunsAreChecked(path: String) async throws {
        try await RESTFixture.with { rest in
            let refused = try await rest.send(.put, path, body: #"{"role":"admin","volume":["a"]}"#)
            #expect(refused.status == 400)
            let body = #"{"role":"admin","volumes":["a"],"team":"b"}"#
            let accepted = try await rest.send(.put, path, body: body)
            let name = try #require(HTTPField.Name(ignoredFieldsHeader))
            #expect(accepted.status == 200)
            #expect(accepted.headers[name] == "team")
        }
    }
}
