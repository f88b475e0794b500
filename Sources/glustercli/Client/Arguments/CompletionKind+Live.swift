public import ArgumentParser
import GlusterModel

/// Completions that ask the cluster.
extension CompletionKind {
    public static let volumes = names(at: "/v1/volumes")
    public static let peers = names(at: "/v1/peers")

    public static func names(at path: String, field: String = "name") -> CompletionKind {
        live { _, client in try await client.names(at: path, field: field) }
    }

    /// `find` gets the words before the cursor's. If it fails or is slow, nothing is offered.
    public static func live(
        _ find: @escaping @Sendable ([String], APIClient) async throws -> [String]
    ) -> CompletionKind {
        .custom { words, index, prefix async in
            let found = await withTaskGroup(of: [String].self) { group in
                group.addTask {
                    (try? await find(Array(words.prefix(index)), CommonOptions.parse([]).client))
                        ?? []
                }
                group.addTask {
                    try? await Task.sleep(for: .seconds(3))
                    return []
                }
                defer { group.cancelAll() }
                return await group.next() ?? []
            }
            // bash's compgen expands what it is given, also $(…).
            return found.filter { name in
                name.hasPrefix(prefix)
                    && name.utf8.allSatisfy { $0.isDigitOrLetter || "-_.@".utf8.contains($0) }
            }
        }
    }
}

extension APIClient {
    /// One field, as for `--fields`, of all items of a list.
    public func names(at path: String, field: String = "name") async throws -> [String] {
        let list = try Self.decode(JSONValue.self, await send("GET", path, nil).body)
        return FieldSelection.find(field[...], in: list).elements.map(\.text)
    }
}
