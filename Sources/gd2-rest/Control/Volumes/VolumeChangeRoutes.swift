import GD2Error
import GlusterModel
import RESTAPI

/// The routes that change a volume through a job.
struct VolumeChangeRoutes: Sendable {
    let core: FeatureCore
    let jobs: JobPresenter

    var listed: [RouteHandler] { [create, delete, start, stop] + bricks + [rename] }

    private var create: RouteHandler {
        .change(API.volumeCreate, .inItsTxn) { body, call in
            try call.caller.grant.require(volume: body.name)
            try MetadataRoute.checkReserved(body.metadata ?? [:], of: body.name)
            return try await core.creation.plan(body)
        } reply: { body, call in
            try call.caller.grant.require(volume: body.name)
            try MetadataRoute.checkReserved(body.metadata ?? [:], of: body.name)
            let changeRequest = call.change
            let volume = try await core.creation.create(body, changeRequest)
            if changeRequest.isAsync { return try await accepted(changeRequest) }
            await problems.waitForHooks(of: volume)
            return try Reply(info(volume), location: "/v1/volumes/\(volume.name)")
        }
    }

    private var delete: RouteHandler {
        .change(API.volumeDelete, .inItsTxn) { _, call in
            try await limited(call).deletion.plan(call.volume)
        } reply: { _, call in
            let changeRequest = call.change
            let volume = try? core.cluster.volume(call.volume, in: core.cluster.current())
            let deletion = limited(call).deletion
            if let volume, !changeRequest.isAsync {
                try await problems.waitForHooks(of: volume) {
                    try await deletion.delete(call.volume, changeRequest)
                }
            } else {
                try await deletion.delete(call.volume, changeRequest)
            }
            if changeRequest.isAsync { return try await accepted(changeRequest) }
            return Reply()
        }
    }

    private var start: RouteHandler {
        job(API.volumeStart) { body, call in
            try await core.states.planStart(call.volume, force: body.forceStartBricks ?? false)
        } change: { body, call, changeRequest in
            try await core.start(
                call.volume, force: body.forceStartBricks ?? false, changeRequest)
        }
    }

    /// This route has never decoded its body, so clients may send anything.
    private var stop: RouteHandler {
        job(API.volumeStop, ignoresBody: true) { _, call in
            try await limited(call).planStop(call.volume)
        } change: { _, call, changeRequest in
            try await limited(call).stop(call.volume, changeRequest)
        }
    }

    private var bricks: [RouteHandler] {
        let topology = core.topology
        let (expansion, reduction) = (
            VolumeExpansion(changes: topology), VolumeReduction(changes: topology)
        )
        let (replacement, move, reset) = (
            BrickReplacement(changes: topology), BrickMove(changes: topology),
            BrickReset(changes: topology)
        )
        return [
            job(API.volumeExpand) { body, call in
                try await expansion.plan(call.volume, body)
            } change: { body, call, changeRequest in
                try await expansion.expand(call.volume, body, changeRequest)
            },
            job(API.volumeShrink) { body, call in
                try await reduction.plan(call.volume, body)
            } change: { body, call, changeRequest in
                try await reduction.shrink(call.volume, body, changeRequest)
            },
            job(API.replaceBrick) { body, call in
                try await replacement.plan(call.volume, body)
            } change: { body, call, changeRequest in
                try await replacement.replace(call.volume, body, changeRequest)
            },
            job(API.moveBrick) { body, call in
                try await move.plan(call.volume, body)
            } change: { body, call, changeRequest in
                try await move.move(call.volume, body, changeRequest)
            },
            job(API.resetBrickStart) { body, call in
                try await reset.planStart(call.volume, body)
            } change: { body, call, changeRequest in
                try await reset.start(call.volume, body, changeRequest)
            },
            job(API.resetBrickStop) { body, call in
                try await reset.planStop(call.volume, body)
            } change: { body, call, changeRequest in
                try await reset.stop(call.volume, body, changeRequest)
            },
            job(API.resetBrick) { body, call in
                try await reset.planCommit(call.volume, body)
            } change: { body, call, changeRequest in
                try await reset.commit(call.volume, body, changeRequest)
            },
        ]
    }

    private var rename: RouteHandler {
        let rename = VolumeRename(core: core)
        return job(API.volumeRename) { body, call in
            try await rename.plan(call.volume, to: body.name, call.caller.grant)
        } change: { body, call, changeRequest in
            try await rename.rename(call.volume, to: body.name, call.caller.grant, changeRequest)
        }
    }

    /// Responds with the changed volume, and lists the unreachable nodes in a header.
    private func job<Body>(
        _ route: APIRoute<String, Body, VolumeInfo>, ignoresBody: Bool = false,
        plan: @escaping RouteHandler.Handler<Body, DryRunInfo>,
        change: @escaping @Sendable (Body, APICall, ChangeRequest) async throws -> ChangedVolume
    ) -> RouteHandler {
        .change(
            route, .inItsTxn, ignoresBody: ignoresBody, plan: plan,
            reply: { body, call in
                let changeRequest = call.change
                let changed = try await change(body, call, changeRequest)
                if changeRequest.isAsync { return try await accepted(changeRequest) }
                var reply = try Reply(info(changed.volume))
                if !changed.unreachable.isEmpty {
                    reply.headers[silentNodesHeader] = changed.unreachable.joined(separator: ", ")
                }
                return reply
            })
    }

    private func limited(_ call: APICall) -> FeatureCore { core.limited(to: call.caller.grant) }

    private var problems: VolfileProblems {
        VolfileProblems(cluster: core.cluster, nodes: core.nodes)
    }

    private func info(_ volume: Volume) throws -> VolumeInfo {
        try VolumePresenter(state: core.cluster.current()).info(volume)
    }

    /// Returns the change's job, for a client that does not wait for it to finish.
    private func accepted<Answer>(_ changeRequest: ChangeRequest) async throws -> Reply<Answer> {
        guard let job = try await jobs.stored(changeRequest.job) else {
            throw GD2Error(.internal, "job \(changeRequest.job) is not in the store")
        }
        return try Reply(accepted: jobs.info(job))
    }
}
