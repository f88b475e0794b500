import ArgumentParser
import RESTAPI

package struct DiscardOption: ParsableArguments {
    @Flag(
        help: "Continue even if files may be lost. Shows what is at risk and asks you to confirm.")
    package var discardData = false

    package init() {}

    /// The value of `discard-data` in a request.
    package var field: Bool? { discardData ? true : nil }
}

extension CommonOptions {
    /// Prints what a request would lose, and asks for confirmation if there is anything. Does
    /// nothing without `--discard-data`, or if `--idempotency-key` repeats a finished command.
    package func confirmLoss<Answer>(of request: APIRequest<Answer>, if discardsData: Bool)
        async throws
    {
        guard discardsData, try await !hasSucceeded() else { return }
        let losses = try await client.dryRun(request).changes.filter(\.isLoss)
        guard !losses.isEmpty else { return }
        for loss in losses { writeError(loss.text) }
        try confirm("Discard these files?")
    }
}
