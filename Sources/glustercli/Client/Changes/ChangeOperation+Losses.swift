import GD2Client
import Glibc
package import RESTAPI

extension ChangeOperation {
    /// Adds a prompt that appears only on a terminal, and only if the change's plan has a loss or
    /// widens access.
    package func confirmingLosses(if mayLose: Bool = true) -> ChangeOperation<Answer> {
        guard mayLose else { return self }
        return ChangeOperation(request) { (common: CommonOptions) async throws in
            try await self.confirm(common)
            try await common.confirmPlan(of: self.request)
        }
    }
}

extension DryRunInfo {
    /// Nil if the plan has no loss and widens no access.
    package var confirmationPrompt: String? {
        guard losses.isEmpty else { return "These losses cannot be undone. Continue?" }
        return widenedAccess.isEmpty ? nil : "Grant this additional access?"
    }

    fileprivate var widenedAccess: [PendingChange] {
        changes.filter { $0.object.hasPrefix("access/") }
    }
}

extension CommonOptions {
    fileprivate func confirmPlan<Answer>(of request: APIRequest<Answer>) async throws {
        // A script that captures standard output would hide the prompt.
        let isTerminal = isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1
        guard isTerminal, !yes, mode != .script, try await !hasSucceeded() else { return }
        let info = try await client.dryRun(request)
        guard let prompt = info.confirmationPrompt else { return }
        for step in info.losses + info.widenedAccess { writeError(step.text) }
        try confirm(prompt)
    }
}
