import GD2Client
import Glibc
import RESTAPI

extension ChangeOperation {
    /// Adds a prompt that appears only on a terminal, and only if the change's plan has a loss.
    package func confirmingLosses(if mayLose: Bool = true) -> ChangeOperation<Answer> {
        guard mayLose else { return self }
        return ChangeOperation(request) { (common: CommonOptions) async throws in
            try await self.confirm(common)
            try await common.confirmPlan(of: self.request)
        }
    }
}

extension CommonOptions {
    fileprivate func confirmPlan<Answer>(of request: APIRequest<Answer>) async throws {
        // A script that captures standard output would hide the prompt.
        let isTerminal = isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1
        guard isTerminal, !yes, mode != .script, try await !hasSucceeded() else { return }
        let losses = try await client.dryRun(request).losses
        guard !losses.isEmpty else { return }
        for loss in losses { writeError(loss.text) }
        try confirm("These losses cannot be undone. Continue?")
    }
}
