package import ArgumentParser
import GlusterModel
import RESTAPI

/// Shell completions that query the cluster.
extension CompletionKind {
    package static let volumes = names(in: API.volumeList())
    package static let peers = names(in: API.getPeers())

    package static func names<Answer>(in request: APIRequest<Answer>, field: String = "name")
        -> CompletionKind
    {
        let list = request.ignoringAnswer
        return live { _, client in try await client.names(in: list, field: field) }
    }

    /// `find` receives the arguments before the cursor. If it fails or times out, there are no
    /// completions.
    package static func live(
        _ find: @escaping @Sendable ([String], APIClient) async throws -> [String]
    ) -> CompletionKind {
        .custom { arguments, index, prefix async in
            let found = await withTaskGroup(of: [String].self) { group in
                group.addTask {
                    (try? await find(
                        Array(arguments.prefix(index)), CommonOptions.parse([]).client))
                        ?? []
                }
                group.addTask {
                    try? await Task.sleep(for: .seconds(3))
                    return []
                }
                defer { group.cancelAll() }
                return await group.next() ?? []
            }
            // bash's compgen expands its input, including $(…).
            return found.filter { name in
                name.hasPrefix(prefix)
                    && name.utf8.allSatisfy { $0.isDigitOrLetter || "-_.@".utf8.contains($0) }
            }
        }
    }
}

extension APIClient {
    /// Returns one field of each item in a list. `field` uses the syntax of `--fields`.
    package func names<Answer>(in request: APIRequest<Answer>, field: String = "name") async throws
        -> [String]
    {
        let list = try Self.decode(JSONValue.self, await send(request).body)
        return FieldSelection.find(field[...], in: list).elements.map(\.text)
    }
}
