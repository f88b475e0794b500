import ArgumentParser
package import RESTAPI

extension APIClient {
    /// Returns what a change would do.
    package func dryRun<Answer>(_ request: APIRequest<Answer>) async throws -> DryRunInfo {
        try await Self.decode(DryRunInfo.self, send(request.query(dryRunParameter, "true")).body)
    }
}

extension CommonOptions {
    /// Prints what a change would do. Exits with status 3 if anything would change.
    package func plan<Answer>(_ request: APIRequest<Answer>) async throws {
        try await show(plan: client.dryRun(request))
    }

    /// Whether ``confirm(_:)`` waits for an answer.
    package var prompts: Bool { !yes && mode != .script }

    package func show(plan info: DryRunInfo) throws {
        try render(info, as: output, names: info.changes.map(\.object)) {
            let lines = info.changes.map(\.text) + info.notes.map { "note: \($0)" }
            return lines.isEmpty
                ? "nothing would change\n" : lines.map { $0 + "\n" }.joined()
        }
        if !info.changes.isEmpty { throw ExitCode(ExitStatus.changesPending.rawValue) }
    }
}
