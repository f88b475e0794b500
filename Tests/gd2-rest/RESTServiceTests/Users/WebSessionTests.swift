import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl
@testable import RESTGateway

extension RESTFixture {
    fileprivate func send(
        with token: WebTokenInfo, _ method: HTTPRequest.Method, _ path: String
    ) async throws -> Answer {
        try await send(
            method, "/v1/\(path)", headers: [.authorization: "Bearer \(token.token)"],
            origin: .network("192.0.2.1"))
    }

    fileprivate func signIn(_ link: Answer) async throws -> WebTokenInfo {
        try await send(with: link.value(WebTokenInfo.self), .post, "web/session")
            .value(WebTokenInfo.self)
    }
}

@Suite struct WebSessionTests {
    @Test func onlyOneOfSeveralConcurrentRequestsRedeemsALink() async throws {
        try await RESTFixture.with { rest in
            let link = try await rest.send(.post, "/v1/web/links").value(WebTokenInfo.self)
            let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                for _ in 1...4 {
                    group.addTask { try await rest.send(with: link, .post, "web/session").status }
                }
                return try await group.reduce(into: [Int]()) { $0.append($1) }
            }
            #expect(statuses.sorted() == [201, 401, 401, 401])
        }
    }

    @Test func linkOnlySignsInAndSignOutEndsTheSession() async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(.post, "/v1/web/links")
            let link = try answer.value(WebTokenInfo.self)
            #expect(link.user == "root" && link.address == "n1:24007")
            #expect(try await rest.send(with: link, .get, "volumes").status == 401)
            let session = try await rest.signIn(answer)
            #expect(try await rest.send(with: session, .get, "users").status == 200)
            #expect(try await rest.send(with: session, .post, "web/links").status == 403)
            #expect(try await rest.send(with: session, .post, "web/session").status == 401)
            let stored = try await rest.store.list(prefix: rest.store.identity().keys.prefix)
            let text = String(decoding: stored.values.flatMap(\.value), as: UTF8.self)
            #expect(![link, session].contains { text.contains($0.token.suffix(64)) })
            #expect(try await rest.send(with: session, .delete, "web/session").status == 204)
            #expect(try await rest.send(with: session, .get, "volumes").status == 401)
        }
    }

    @Test func sessionNeverHasMoreRightsThanItsCreator() async throws {
        try await RESTFixture.with { rest in
            let vic = try await rest.addUser("vic", .operator, volumes: "web-*")
            _ = try await rest.addUser("ann", .admin)
            let other = try await rest.send(
                as: vic, .post, "/v1/web/links", body: #"{"user": "ann"}"#)
            #expect(other.status == 403)
            let session = try await rest.signIn(rest.send(as: vic, .post, "/v1/web/links"))
            func rights() async throws -> PermissionsInfo {
                try await rest.send(with: session, .get, "permissions").value(PermissionsInfo.self)
            }
            #expect(try await rights().volumes == ["web-*"])
            _ = try await rest.addUser("vic", .viewer)
            #expect(try await rights().role == .viewer)
            _ = try await rest.send(.delete, "/v1/users/vic/tokens/\(vic.id)")
            #expect(try await rest.send(with: session, .get, "volumes").status == 401)
        }
    }

    @Test(arguments: ["revoke", "delete", "demote"])
    func sessionAsAnotherUserEndsWithItsCreator(change: String) async throws {
        try await RESTFixture.with { rest in
            let bob = try await rest.addUser("bob", .admin)
            _ = try await rest.addUser("ann", .admin)
            let session = try await rest.signIn(
                rest.send(as: bob, .post, "/v1/web/links", body: #"{"user": "ann"}"#))
            #expect(try await rest.send(with: session, .get, "users").status == 200)
            switch change {
            case "revoke": _ = try await rest.send(.delete, "/v1/users/bob/tokens/\(bob.id)")
            case "delete": _ = try await rest.send(.delete, "/v1/users/bob")
            default: _ = try await rest.addUser("bob", .viewer)
            }
            #expect(try await rest.send(with: session, .get, "users").status == 401)
        }
    }

    @Test func newUserWithTheSameNameInheritsNoSession() async throws {
        try await RESTFixture.with { rest in
            // A user may have the name of a Unix account.
            _ = try await rest.addUser("root", .viewer)
            _ = try await rest.send(.post, "/v1/web/links")
            let session = try await rest.signIn(
                rest.send(.post, "/v1/web/links", body: #"{"user": "Root"}"#))
            #expect(try await rest.send(with: session, .get, "users").status == 403)
            _ = try await rest.send(.delete, "/v1/users/root")
            _ = try await rest.addUser("root", .admin)
            #expect(try await rest.send(with: session, .get, "volumes").status == 401)
        }
    }

    @Test func linksAndSessionsExpireAndAreLimited() throws {
        var record = WebSessions(name: "root", isUser: false)
        let (link, session) = (UserToken(newFor: "web:uid:0"), UserToken(newFor: "web:uid:0"))
        try record.addLink(link, parent: nil, at: 0)
        #expect(throws: WebSessions.invalidLink) { try record.redeem(link, for: session, at: 600) }
        try record.redeem(link, for: session, at: 599)
        #expect(record.index(of: session, .session, at: 599 + 43_199) == 0)
        #expect(record.index(of: session, .session, at: 599 + 43_200) == nil)
        record.end(session, at: 600)
        for _ in 1..<RESTControl.Limits.webLinksMax {
            try record.addLink(link, parent: nil, at: 600)
        }
        #expect(throws: (any Error).self) { try record.addLink(link, parent: nil, at: 40_000) }
        try record.addLink(link, parent: nil, at: 600 + 43_200)
        #expect(record.entries.count == 1)
        #expect(!Redaction.text("/v1/jobs/\(session.text)").contains(session.text.suffix(64)))
    }

    @Test func pageIsPublicAndRevalidated() async throws {
        try await RESTFixture.with { rest in
            for path in ["/", "/ui/app.js", "/ui/dygraph.js"] {
                let first = try await rest.send(.get, path, origin: .network("192.0.2.1"))
                #expect(first.status == 200 && !first.body.isEmpty)
                #expect(first.headers[.contentSecurityPolicy]?.contains("unsafe") == false)
                let tag = try #require(first.headers[.eTag])
                #expect(try await rest.send(.get, path, headers: [.ifNoneMatch: tag]).status == 304)
            }
        }
    }
}
