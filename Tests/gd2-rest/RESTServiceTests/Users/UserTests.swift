import Feature
import FeatureControl
import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct UserTests {
    private static let option = #"{"options": {"network.ping-timeout": "9"}}"#

    @Test func viewerCanChangeNothing() async throws {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            let viewer = try await rest.addUser("vic", .viewer)
            let routes = try await rest.send(.get, "/endpoints").value([Endpoint].self).filter {
                $0.methods != ["GET"] && $0.name != API.webLinkCreate.description.name
            }
            #expect(routes.count > 50)
            for route in routes {
                let method = try #require(HTTPRequest.Method(route.methods[0]))
                let answer = try await rest.send(
                    as: viewer, method, route.path.filter { !"{}".contains($0) })
                #expect(answer.status == 403, "\(route.name)")
            }
            for path in [
                "users", "audit", "events/webhook", "permissions?user=vic", "volumes/a/top/clear",
            ] {
                #expect(
                    try await rest.send(as: viewer, .get, "/v1/\(path)").status == 403, "\(path)")
            }
            #expect(try await rest.send(as: viewer, .get, "/v1/volumes").status == 200)
        }
    }

    @Test func volumeScopedRoleCannotAccessOtherVolumes() async throws {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            for name in ["web-1", "db"] {
                try await rest.addVolume(name, bricksOn: [PeerID(high: 2, low: 2)])
            }
            let ann = try await rest.addUser("Ann", .admin, volumes: "web-*")
            let id = try await rest.send(.get, "/v1/volumes/db").value(VolumeInfo.self).id
            let job = try await rest.send(.post, "/v1/volumes/db/start?async").value(JobInfo.self)
            let cases: [(HTTPRequest.Method, String, String, Int)] = [
                (.post, "volumes/web-1/options", Self.option, 200),
                (.post, "volumes/db/options", Self.option, 403),
                (.get, "volumes/\(id)", "", 403), (.get, "quota/%64b", "", 403),
                (.get, "doctor", "", 403),
                (.post, "volumes", #"{"name": "db2", "subvols": []}"#, 403),
                (.post, "snapshots", #"{"volname": "db", "snapname": "s"}"#, 403),
                (.put, "users/ann", #"{"role": "admin"}"#, 403),
                (.post, "ssh-key/web-1/push", "[]", 403),
                (.post, "jobs/\(job.id)/cancel", "", 404),
            ]
            for (method, path, body, status) in cases {
                #expect(
                    try await rest.send(as: ann, method, "/v1/\(path)", body: body).status
                        == status, "\(path)")
            }
            #expect(
                try await rest.send(as: ann, .get, "/v1/volumes").value([VolumeInfo].self).map(
                    \.name) == ["web-1"])
            #expect(try await rest.send(as: ann, .get, "/v1/jobs").value([JobInfo].self).isEmpty)
            #expect(
                try await rest.send(as: ann, .get, "/v1/audit").value([AuditInfo].self).allSatisfy {
                    $0.object == "volume/web-1"
                })
            var events: [EventInfo] = []
            while events.isEmpty {
                events = try await rest.send(as: ann, .get, "/v1/events").value([EventInfo].self)
            }
            #expect(events.map { $0.data?["volume.name"] } == ["web-1"])
        }
    }

    @Test func operatorRunsVolumesButCannotChooseBricks() async throws {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            let info = try await rest.send(
                as: rest.addUser("otto", .operator), .get, "/v1/permissions"
            ).value(PermissionsInfo.self)
            let allowed = Set(info.actions.filter(\.allowed).map(\.name))
            let denied = Set(info.actions.map(\.name)).subtracting(allowed)
            #expect(
                allowed.isSuperset(of: ["VolumeStop", "SelfHeal", "QuotaLimit", "SnapshotCreate"]))
            #expect(
                denied.isSuperset(of: [
                    "VolumeCreate", "VolumeExpand", "VolumeDelete", "SnapshotRestore", "UserSet",
                ]))
        }
    }

    @Test func tokenStopsWorkingWhenRevokedOrItsUserIsDeleted() async throws {
        try await RESTFixture.with { rest in
            let first = try await rest.addUser("a_b", .viewer)
            let second = try await rest.addUser("a_b", .admin)
            #expect(
                try await rest.send(as: first, .delete, "/v1/users/a_b/tokens/\(first.id)").status
                    == 204)
            #expect(try await rest.send(as: first, .get, "/v1/volumes").status == 401)
            let stored = try await rest.store.list(prefix: rest.store.identity().keys.prefix).values
                .flatMap(\.value)
            #expect(
                !String(decoding: stored, as: UTF8.self).contains(
                    try #require(second.token).suffix(64)))
            #expect(try await rest.send(as: second, .delete, "/v1/users/a_b").status == 204)
            _ = try await rest.addUser("a_b", .admin)
            #expect(try await rest.send(as: second, .get, "/v1/volumes").status == 401)
        }
    }

    @Test(arguments: [("cross-site", 401), ("same-origin", 200)])
    func otherWebSiteCannotBorrowTheBrowsersIdentity(site: String, status: Int) async throws {
        try await RESTFixture.with { rest in
            let header = try #require(HTTPField.Name("Sec-Fetch-Site"))
            #expect(
                try await rest.send(.get, "/v1/volumes", headers: [header: site]).status == status)
        }
    }

    @Test func tokenExpires() throws {
        var user = try StoredUser("ann", UserReq(role: .viewer, volumes: nil))
        let token = UserToken(newFor: "ann")
        try user.add(token, UserTokenReq(validSeconds: 10), at: 100)
        #expect(user.accepts(token, at: 109) && !user.accepts(token, at: 110))
    }

    @Test(arguments: [("a/b", ["v"]), ("", ["v"]), ("ann", []), ("ann", ["*-db"]), ("ann", [""])])
    func rejectsAnInvalidUser(name: String, volumes: [String]) {
        #expect(throws: (any Error).self) {
            try StoredUser(name, UserReq(role: .admin, volumes: volumes))
        }
    }
}
