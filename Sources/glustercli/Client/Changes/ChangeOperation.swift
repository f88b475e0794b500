/// A change and the prompts that precede it. glustercli and `gluster` run the same operations.
package struct ChangeOperation<Answer> {
    package let request: APIRequest<Answer>
    /// Throws unless the user agrees. A dry run skips it.
    package let confirm: (CommonOptions) async throws -> Void

    package init(
        _ request: APIRequest<Answer>, confirm: @escaping (CommonOptions) async throws -> Void
    ) {
        self.request = request
        self.confirm = confirm
    }

    package init(_ request: APIRequest<Answer>, confirming prompt: String? = nil) {
        self.init(request) { common in if let prompt { try common.confirm(prompt) } }
    }
}

extension CommonOptions {
    /// Asks for confirmation, then makes the change.
    @discardableResult
    package func change<Answer>(_ operation: ChangeOperation<Answer>) async throws
        -> APIResponse<Answer>
    {
        try await operation.confirm(self)
        return try await change(operation.request)
    }

    /// Makes a change and prints its `outcome`. With `--dry-run`, prints the plan instead and
    /// returns nil.
    @discardableResult
    package func apply<Answer>(
        _ operation: ChangeOperation<Answer>, _ options: ChangeOptions, outcome: String? = nil
    ) async throws -> APIResponse<Answer>? {
        guard !options.dryRun else {
            try await plan(operation.request)
            return nil
        }
        let response = try await change(operation)
        if let outcome { try printOutcome(outcome) }
        return response
    }

    @discardableResult
    package func apply<Answer>(
        _ request: APIRequest<Answer>, _ options: ChangeOptions, confirming prompt: String? = nil,
        outcome: String? = nil
    ) async throws -> APIResponse<Answer>? {
        try await apply(ChangeOperation(request, confirming: prompt), options, outcome: outcome)
    }
}
