import Glibc
package import RESTAPI

extension ChangeOperation {
    /// A change that always prompts, and shows its plan with the prompt.
    package init(_ request: APIRequest<Answer>, confirmingPlan prompt: String) {
        self.init(request) { (common: CommonOptions) async throws in
            try await common.confirm(prompt, withPlanOf: request)
        }
    }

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

    /// The parts of the plan that a command's own prompt does not describe.
    package var consequences: [String] {
        let steps = changes.filter { $0.effect != nil || $0.isLoss || $0.lost == true }
        return steps.map(\.text) + notes.map { "note: \($0)" }
    }

    fileprivate var widenedAccess: [PendingChange] {
        changes.filter { $0.object.hasPrefix("access/") }
    }
}

extension CommonOptions {
    /// Shows the consequences of `request`, then prompts once. With `discardsData`, they are also
    /// shown to scripts.
    package func confirm<Answer>(
        _ prompt: String, withPlanOf request: APIRequest<Answer>, discardsData: Bool = false
    ) async throws {
        guard discardsData || (!yes && mode != .script) else { return }
        guard try await !hasSucceeded() else { return try confirm(prompt) }
        guard discardsData || isatty(STDIN_FILENO) == 1 else {
            // A script that pipes its answer gets the output and the errors of the change itself.
            let plan = try? await client.dryRun(request)
            let losses: [String] = plan?.losses.map(\.text) ?? []
            let warning = losses.isEmpty ? "" : " Also, \(losses.joined(separator: "; "))."
            return try confirm(prompt + warning)
        }
        let plan = try await client.dryRun(request)
        for line in plan.consequences { writeError(line) }
        let discards = discardsData && plan.changes.contains { $0.isLoss }
        try confirm(discards ? prompt + " The files listed above will be discarded." : prompt)
    }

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
