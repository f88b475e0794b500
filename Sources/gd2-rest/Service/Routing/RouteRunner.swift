import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror

/// What all routes have in common: access, limits, dry runs, audit, preconditions and idempotency
/// keys.
struct RouteRunner: Sendable {
    let repeated: RepeatedRequests
    let volumes: VolumeChanges
    let audit: AuditLog
    private let bodies = BodyMemory()
    private let load = RequestLoad()
    private let began = ContinuousClock.now

    private var tags: EntityTags { EntityTags(volumes: volumes) }

    func answer(_ route: ListedRoute, _ request: Request, _ context: RESTContext) async throws
        -> Response
    {
        try authorize(route, request, context)
        guard let trace = RequestTrace(route, request, volumes.mirror.view) else {
            return try await admit(route, request, context)
        }
        return await trace.run { try await admit(route, request, context) }
    }

    private func admit(_ route: ListedRoute, _ request: Request, _ context: RESTContext)
        async throws -> Response
    {
        guard route.waits else { return try await run(route, request, context) }
        return try await load.admitting(context.caller) {
            try await Self.limited { try await run(route, request, context) }
        }
    }

    private func authorize(_ route: ListedRoute, _ request: Request, _ context: RESTContext) throws
    {
        let grant = context.caller.grant
        guard grant != .everything else { return }
        do {
            try grant.require(route, volume: context.volumeName(in: volumes.cluster.current))
        } catch {
            if route.method != .get {
                audit.end(entry(route, request, ByteBuffer(), context, context.change()), error)
            }
            throw error
        }
    }

    private func entry(
        _ route: ListedRoute, _ request: Request, _ body: ByteBuffer, _ context: RESTContext,
        _ asked: ChangeRequest
    ) -> AuditEntry {
        AuditEntry(
            route, request, body, context, job: asked.job, volumes.cluster.current,
            volumes.mirror.view)
    }

    private func run(_ route: ListedRoute, _ request: Request, _ context: RESTContext) async throws
        -> Response
    {
        guard route.method != .get else {
            await catchUp()
            // Taken first: a tag that is older than the answer can only cause a refusal.
            let tag = tags.current(route, context)
            var response = try await route.body(request, context)
            response.headers[.eTag] = tag
            return response
        }
        let isDry = try request.flag(dryRunParameter)
        guard !isDry || route.plan != nil else { throw Self.unsupported("dry-run=true", route) }
        var request = request
        var share = BodyMemoryLease(of: bodies)
        defer { share.giveBack() }
        let buffer = try await request.collect(&share)
        request.body = RequestBody(buffer: buffer)
        try route.checkNotFrozen(volumes.cluster.current)
        if isDry, let plan = route.plan {
            _ = try await tags.require(route, request, context)
            return try Response.json(await plan(request, context))
        }
        return try await audited(route, request, buffer, context)
    }

    /// The view on disk may lack a change that the last run has just confirmed to this caller.
    private func catchUp() async {
        guard .now - began < Limits.justStarted, volumes.mirror.view.freshness == .stale(age: nil)
        else { return }
        let local = volumes.local
        let isBusy = local.isHostBusy()
        let wait = isBusy ? Limits.busyCatchUp : Limits.catchUp
        let status = await local.answer(within: isBusy ? wait : local.waits.read) {
            try? await local.status()
        }
        guard status?.available == true else { return }
        _ = try? await volumes.mirror.first(timeout: wait) { $0.freshness == .current }
    }

    private func audited(
        _ route: ListedRoute, _ request: Request, _ body: ByteBuffer, _ context: RESTContext
    ) async throws -> Response {
        var asked = try ChangeRequest(request, body, context.caller)
        let entry = entry(route, request, body, context, asked)
        if route.repeats == .inItsTxn, audit.keys != nil {
            asked.audit = entry.record
        } else {
            audit.add(entry.record)
        }
        do {
            let response = try await change(route, asked, request, context)
            if asked.isAsync {
                audit.endWithJob(entry)
            } else {
                audit.end(entry, Self.failure(response))
            }
            return response
        } catch {
            audit.end(entry, TransactionRunner.failure(error))
            // Its job goes on after the request's time is over.
            if route.isJob, Task.isCancelled { audit.endWithJob(entry) }
            throw error
        }
    }

    private static func failure(_ response: Response) -> GD2Error? {
        let status = response.status
        return status.code < 400 ? nil : GD2Error(ErrorCode(httpStatus: status.code), "\(status)")
    }

    /// A change with an idempotency key that was used before gets the first answer again.
    private func change(
        _ route: ListedRoute, _ asked: ChangeRequest, _ request: Request, _ context: RESTContext
    ) async throws -> Response {
        guard !asked.isAsync || route.isJob else { throw Self.unsupported("async=true", route) }
        let body: ListedRoute.Handler = { request, context in
            let expected = try await tags.require(route, request, context)
            var context = context
            context.asked = asked
            context.asked?.expected = expected
            return try await route.body(request, context)
        }
        switch route.repeats {
        case .inItsTxn: return try await answerOnce(asked, request, context, body)
        case .around: return try await repeated.once(asked) { try await body(request, context) }
        case .never:
            guard asked.key == nil else { throw Self.unsupported(idempotencyHeader, route) }
            return try await body(request, context)
        }
    }

    private func answerOnce(
        _ change: ChangeRequest, _ request: Request, _ context: RESTContext,
        _ body: ListedRoute.Handler
    ) async throws -> Response {
        do { return try await body(request, context) } catch {
            // Nothing was done, and the store that knows of the first request is away.
            if TransactionRunner.failure(error).code == .unavailable { throw error }
            // The first request with this key may have caused the error, as in "already exists".
            let (isReleased, first) = try await lookUp(change)
            if isReleased { return try await answerOnce(change, request, context, body) }
            guard let first else { throw error }
            return first
        }
    }

    private func lookUp(
        _ change: ChangeRequest
    ) async throws -> (isReleased: Bool, firstResponse: Response?) {
        do {
            if try await repeated.releaseUndone(change) { return (true, nil) }
            return (false, try await repeated.answer(to: change))
        } catch let error as StoreError {
            throw GD2Error(
                .unavailable,
                "cannot check whether a request with this \(idempotencyHeader) has already "
                    + "succeeded (\(error)); retry with the same key")
        }
    }

    private static func limited(
        _ body: @escaping @Sendable () async throws -> Response
    ) async throws -> Response {
        try await withThrowingTaskGroup(of: Response.self) { group in
            group.addTask { try await body() }
            group.addTask {
                try await Task.sleep(for: .seconds(Limits.requestSeconds))
                throw GD2Error(
                    .timedOut,
                    "not done within \(Limits.requestSeconds) s; it continues or is undone in "
                        + "the background: see glustercli job list")
            }
            defer { group.cancelAll() }
            guard let response = try await group.next() else { throw CancellationError() }
            return response
        }
    }

    private static func unsupported(_ what: String, _ route: ListedRoute) -> GD2Error {
        GD2Error(
            .invalid, "\(route.method) \(route.path) does not support \(what); nothing was changed")
    }
}
