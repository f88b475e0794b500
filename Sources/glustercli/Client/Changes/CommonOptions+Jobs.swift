import GD2Error
import Glibc
package import RESTAPI

extension CommonOptions {
    /// Runs a change as a job and waits for it. On a terminal, shows progress. Ctrl-C stops waiting
    /// but does not cancel the job.
    @discardableResult
    package func perform<Answer>(_ operation: ChangeOperation<Answer>) async throws -> JobAnswer {
        // With a key, the request must be the same on a terminal and in a script.
        if isatty(STDERR_FILENO) == 1, idempotencyKey == nil {
            let job = try await start(operation)
            return .job(try await JobWatch(client: client, limit: .seconds(timeout)).end(of: job))
        }
        let (request, response) = (operation.request, try await change(operation))
        guard response.body.isEmpty, request.route.method == .post else {
            return .direct(response.body)
        }
        // gd2-rest does not store a large volume's description, so a retry must fetch it.
        let volume = "/" + request.path.split(separator: "/").prefix(3).joined(separator: "/")
        return .direct(
            try await client.send("GET", response.headers["location"] ?? volume, nil).body)
    }

    /// Returns nil after printing the plan for `--dry-run`, or the job's id for `--async`.
    package func perform<Answer>(_ operation: ChangeOperation<Answer>, _ options: JobOptions)
        async throws -> JobAnswer?
    {
        if options.dryRun {
            try await plan(operation.request)
            return nil
        }
        guard options.isAsync else { return try await perform(operation) }
        let job = try await start(operation)
        try writing(orElse: "job \(job.id) is still running") {
            try render(job, as: output, names: [job.id]) { "\(job.id)\n" }
        }
        return nil
    }

    package func perform<Answer>(_ request: APIRequest<Answer>, _ options: JobOptions)
        async throws -> JobAnswer?
    {
        try await perform(ChangeOperation(request), options)
    }

    private func start<Answer>(_ operation: ChangeOperation<Answer>) async throws -> JobInfo {
        try await operation.confirm(self)
        let response = try await change(operation.request.query(asyncParameter, "true"))
        return try APIClient.decode(JobInfo.self, response.body)
    }
}

/// The result of a change that runs as a job.
package enum JobAnswer {
    /// The body of the response.
    case direct([UInt8])
    /// A job that has succeeded.
    case job(JobInfo)

    /// Returns the volume that the job changed.
    package func volume(_ client: APIClient) async throws -> VolumeInfo {
        switch self {
        case .direct(let body): return try APIClient.decode(VolumeInfo.self, body)
        case .job(let job):
            guard let path = job.result else {
                throw GD2Error(.internal, "job \(job.id) succeeded but has no result")
            }
            return try await client.get(path, as: VolumeInfo.self)
        }
    }
}
