/// A read or a change that returns a ``Report``. glustercli prints the report. `gluster` prints it
/// too, unless glusterd words the result differently.
package struct ReportOperation {
    /// Nil for a read.
    let change: APIRequest<Void>?
    package let run: (CommonOptions) async throws -> Report

    package init(reading run: @escaping (CommonOptions) async throws -> Report) {
        change = nil
        self.run = run
    }

    package init<Answer: Decodable>(
        reading request: APIRequest<Answer>, report: @escaping (Answer) -> Report
    ) {
        self.init { common in try await report(common.client.get(request)) }
    }

    package init<Answer: Decodable>(
        changing request: APIRequest<Answer>, report: @escaping (Answer) -> Report
    ) {
        change = request.ignoringAnswer
        run = { common in try await report(common.change(request).value) }
    }

    package init<Answer>(changing operation: ChangeOperation<Answer>, outcome: String) {
        let request = operation.request.ignoringAnswer
        let confirmed = ChangeOperation(request, confirm: operation.confirm)
        change = request
        run = { common in
            try await common.change(confirmed)
            if let volume = request.reconfiguredVolume {
                try await common.confirmOptions(of: volume)
            }
            return Report(outcome: outcome)
        }
    }

    package init<Answer>(changing request: APIRequest<Answer>, outcome: String) {
        self.init(changing: ChangeOperation(request), outcome: outcome)
    }
}

extension CommonOptions {
    /// Runs an operation and prints its report.
    package func show(_ operation: ReportOperation) async throws {
        try await operation.run(self).write(as: output)
    }

    /// With `--dry-run`, prints the plan of a change instead.
    package func apply(_ operation: ReportOperation, _ options: ChangeOptions) async throws {
        if options.dryRun, let request = operation.change { return try await plan(request) }
        try await show(operation)
    }
}
