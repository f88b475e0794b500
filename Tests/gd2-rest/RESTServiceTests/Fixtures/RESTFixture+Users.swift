import HTTPTypes
import RESTAPI
import Testing

@testable import RESTControl

extension RESTFixture {
    /// Creates a user with a token. `volumes` is a single name or pattern.
    func addUser(_ name: String, _ role: Role, volumes: String? = nil) async throws -> UserTokenInfo
    {
        let list = volumes.map { "[\"\($0)\"]" } ?? "null"
        let body =
            #"{"role": "\#(role.rawValue)", "volumes": \#(list)}"#
        try #require(try await send(.put, "/v1/users/\(name)", body: body).status == 200)
        return try await send(.post, "/v1/users/\(name)/tokens").value(UserTokenInfo.self)
    }

    func send(
        as user: UserTokenInfo, _ method: HTTPRequest.Method, _ path: String, body: String = ""
    ) async throws -> Answer {
        try await send(
            method, path, body: body, headers: [.authorization: "Bearer \(user.token ?? "")"],
            origin: .network("192.0.2.1"))
    }
}
