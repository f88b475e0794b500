public import ArgumentParser
import RESTAPI

public struct DiscardOption: ParsableArguments {
    @Flag(help: "Continue even if files may be lost. Lists the loss and asks first.")
    public var discardData = false

    public init() {}

    /// The value of `discard-data` in a request.
    public var field: Bool? { discardData ? true : nil }
}

extension CommonOptions {
    /// Prints what these POST requests would lose, and asks for confirmation if there is anything.
    public func confirmLoss(of requests: [(path: String, body: any Encodable & Sendable)])
        async throws
    {
        var losses: [PendingChange] = []
        for (path, body) in requests {
            let answer = try await client.send("POST", "\(path)?\(dryRunParameter)=true", body)
            losses += try APIClient.decode(DryRunInfo.self, answer.body).changes.filter(\.isLoss)
        }
        guard !losses.isEmpty else { return }
        for loss in losses { writeError(loss.text) }
        try confirm("Discard these files?")
    }

    /// Does nothing without `--discard-data`, or if `--idempotency-key` repeats a finished command.
    public func confirmLoss(
        _ discard: DiscardOption, _ path: String, _ body: any Encodable & Sendable
    ) async throws {
        guard discard.discardData, try await !hasSucceeded() else { return }
        try await confirmLoss(of: [(path, body)])
    }
}
