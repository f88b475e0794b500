import FeatureAPI
import GD2Error
import GlusterModel
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror

/// What all routes have in common: access, dry runs, audit, preconditions and idempotency keys.
///
/// The gateway calls ``authorize(_:_:)`` first. It then calls either ``read(_:_:)``, or
/// ``checkDryRun(_:_:)`` and, once the body has arrived, ``change(_:_:)``.
package struct RouteRunner: Sendable {
    let repeated: RepeatedRequests
    let cluster: ClusterAccess
    let audit: AuditLog
    private let began = ContinuousClock.now

    private var tags: EntityTags { EntityTags(cluster: cluster) }

    package func authorize(_ route: RouteHandler, _ call: APICall) throws {
        let grant = call.caller.grant
        guard grant != .everything else { return }
        do {
            try grant.require(
                route.description, volume: call.volumeName(in: cluster.reader.current))
        } catch {
            if route.description.method != .get {
                audit.end(entry(route, call, call.change), error)
            }
            throw error
        }
    }

    package func read(_ route: RouteHandler, _ call: APICall) async throws -> RouteResponse {
        await waitForJoinedCluster()
        await catchUp()
        // Get the tag first. A tag that is older than the response can only cause a refusal.
        let tag = tags.current(route.description, call)
        var response = try await route.answer(call)
        response.entityTag = tag
        return response
    }

    /// Throws if `call` is a dry run and the route has none.
    package func checkDryRun(_ route: RouteHandler, _ call: APICall) throws {
        guard try call.flag(dryRunParameter), route.plan == nil else { return }
        throw Self.unsupported("dry-run=true", route, call)
    }

    /// Makes the change, or returns its plan if `call` is a dry run.
    package func change(_ route: RouteHandler, _ call: APICall) async throws -> RouteResponse {
        if route.plan != nil { try Self.checkQuery(of: call, route.description) }
        let ignored = try UnknownFields.check(call, of: route.description)
        var response = try await admit(route, call)
        if !ignored.isEmpty {
            response.headers[ignoredFieldsHeader] = ignored.joined(separator: ", ")
        }
        return response
    }

    private func admit(_ route: RouteHandler, _ call: APICall) async throws -> RouteResponse {
        if try call.flag(dryRunParameter) { return try await runOrPlan(route, call) }
        do {
            return try await cluster.changeGate.admitting(
                route.description.name, volume: call.volume
            ) {
                try await runOrPlan(route, call)
            }
        } catch let error as GD2Error where error.fields["reason"] == "busy" {
            // The request may repeat a change that has succeeded.
            var unknown = error
            unknown.message += "; an earlier request with the same key may have succeeded"
            let response: RouteResponse?
            do { response = try await repeated.answer(to: ChangeRequest(call)) } catch {
                throw (error as? GD2Error)?.code == .conflict ? error : unknown
            }
            guard let response else { throw error }
            return response
        }
    }

    private func runOrPlan(_ route: RouteHandler, _ call: APICall) async throws -> RouteResponse {
        await waitForJoinedCluster()
        try route.description.checkNotFrozen(cluster.reader.current)
        try await cluster.checkServerQuorum(route.description, call)
        guard try call.flag(dryRunParameter) else { return try await audited(route, call) }
        guard let plan = route.plan else { throw Self.unsupported("dry-run=true", route, call) }
        try Provisioning.check(call, of: route.description)
        _ = try await tags.require(route.description, call)
        return RouteResponse(status: 200, body: .json(try ByteBuffer(json: await plan(call))))
    }

    /// Unknown parameters are ignored, unless the change would then do more than the caller meant.
    private static func checkQuery(of call: APICall, _ route: RouteDescription) throws(GD2Error) {
        let known = route.query.map(\.name) + [dryRunParameter, asyncParameter]
        // Without a body, these routes reset or delete everything.
        let affectsAll =
            call.body.readableBytes == 0 && route.defaultBody != nil
            && (route.method == .delete || route.name == API.trashEmpty.description.name)
        for name in call.query.keys.sorted() where !name.isEmpty && !known.contains(name) {
            let isDryRun = UnknownFields.isDryRun(name)
            guard isDryRun || affectsAll else { continue }
            let advice = isDryRun ? "use \(dryRunParameter)" : "send it in the JSON body"
            throw GD2Error(
                .invalid,
                "unknown parameter \"\(name.prefix(50))\": \(advice); nothing was changed")
        }
    }

    private func entry(_ route: RouteHandler, _ call: APICall, _ changeRequest: ChangeRequest)
        -> AuditEntry
    {
        AuditEntry(route, call, job: changeRequest.job, cluster.reader.current, cluster.mirror.view)
    }

    /// Waits for a current view after startup, because the view saved on disk may be missing a
    /// change that the previous process confirmed to this caller.
    private func catchUp() async {
        guard .now - began < Limits.justStarted, cluster.mirror.view.freshness == .stale(age: nil)
        else { return }
        let local = cluster.local
        let isBusy = local.isHostBusy()
        let wait = isBusy ? Limits.busyCatchUp : Limits.catchUp
        let status = await local.answer(within: isBusy ? wait : local.waits.read) {
            try? await local.status()
        }
        guard status?.available == true else { return }
        _ = try? await cluster.mirror.first(timeout: wait) { $0.freshness == .current }
    }

    /// A join restarts gd2-store, and the mirror keeps the node's former, empty cluster until it
    /// has reconnected. Waits for the new cluster, because the join may already be confirmed.
    private func waitForJoinedCluster() async {
        let view = cluster.mirror.view
        guard case .stale(let age?) = view.freshness, age < Limits.justStarted else { return }
        let state = cluster.reader.current
        guard state.peers.count <= 1, state.volumes.isEmpty else { return }
        let store = cluster.store
        let identity: StoreIdentity? = await firstAnswer(within: Limits.readWait) {
            try? await store.identity()
        }
        guard let joined = identity?.cluster, joined != view.identity?.cluster else { return }
        _ = try? await cluster.mirror.first(timeout: Limits.busyCatchUp) {
            $0.identity?.cluster == joined && $0.freshness == .current
        }
    }

    private func audited(_ route: RouteHandler, _ call: APICall) async throws -> RouteResponse {
        var changeRequest = try ChangeRequest(call)
        let entry = entry(route, call, changeRequest)
        if route.repeats == .inItsTxn, audit.keys != nil { changeRequest.audit = entry.record }
        do {
            let response = try await run(route, call, changeRequest, entry.record)
            if changeRequest.isAsync {
                audit.endWithJob(entry)
            } else {
                audit.end(entry, Self.failure(response))
            }
            return response
        } catch {
            audit.end(entry, GD2Error(converting: error))
            // The job continues after the request times out.
            if route.description.traits.contains(.job), Task.isCancelled { audit.endWithJob(entry) }
            throw error
        }
    }

    /// A plugin's response or a stored response can fail without throwing. Neither has a reason
    /// phrase.
    private static func failure(_ response: RouteResponse) -> GD2Error? {
        let status = response.status
        return status < 400 ? nil : GD2Error(ErrorCode(httpStatus: status), "\(status) ")
    }

    /// A change that reuses an idempotency key receives the original response.
    private func run(
        _ route: RouteHandler, _ call: APICall, _ changeRequest: ChangeRequest, _ record: AuditInfo
    ) async throws -> RouteResponse {
        try Provisioning.check(call, of: route.description)
        let traits = route.description.traits
        guard !changeRequest.isAsync || traits.contains(.job) else {
            throw Self.unsupported("async=true", route, call)
        }
        func answer() async throws -> RouteResponse {
            let expected = try await tags.require(route.description, call)
            if changeRequest.audit == nil { await audit.begin(record) }
            var call = call
            call.changeRequest = changeRequest
            call.changeRequest?.expected = expected
            return try await route.answer(call)
        }
        if traits.contains(.refusesKey) {
            guard changeRequest.key == nil else {
                throw Self.unsupported(idempotencyHeader, route, call)
            }
            return try await answer()
        }
        switch route.repeats {
        case .inItsTxn: return try await answerOnce(changeRequest, answer)
        case .around: return try await repeated.once(changeRequest, answer)
        }
    }

    private func answerOnce(_ change: ChangeRequest, _ answer: () async throws -> RouteResponse)
        async throws -> RouteResponse
    {
        do { return try await answer() } catch {
            // Nothing was changed, and the first request cannot be looked up without the store.
            if GD2Error(converting: error).code == .unavailable { throw error }
            // The first request with this key may have caused the error, as in "already exists".
            let (isReleased, first) = try await lookUp(change)
            if isReleased { return try await answerOnce(change, answer) }
            guard let first else { throw error }
            return first
        }
    }

    private func lookUp(
        _ change: ChangeRequest
    ) async throws -> (isReleased: Bool, firstResponse: RouteResponse?) {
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

    private static func unsupported(_ what: String, _ route: RouteHandler, _ call: APICall)
        -> GD2Error
    {
        GD2Error(
            .invalid,
            "\(call.method) \(route.description.path) does not support \(what); nothing was changed"
        )
    }
}
