import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import RESTAPI

/// The routes that create, delete, start and stop volumes, and add and replace bricks.
extension VolumeRoutes {
    var writes: [ListedRoute] {
        [
            ListedRoute(
                name: "VolumeCreate", method: .post, path: "/v1/volumes",
                request: VolCreateReq.self,
                response: VolumeInfo.self, success: [201]
            ) { request, context in
                let asked = context.change()
                let volume = try await changes.create(Self.creation(request, context), asked)
                if asked.isAsync { return try await accepted(asked) }
                var response = try Response.json(info(volume), status: .created)
                response.headers[.location] = "/v1/volumes/\(volume.name)"
                return response
            }.asJob().planned { request, context in
                try await changes.planCreate(
                    Self.creation(request, context), bricks, describe)
            },
            ListedRoute(
                name: "VolumeDelete", method: .delete, path: "/v1/volumes/{volume}", success: [204]
            ) {
                _, context in
                let asked = context.change()
                try await changes.delete(
                    context.parameters.require("volume"), asked, checkDeletion)
                if asked.isAsync { return try await accepted(asked) }
                return Response(status: .noContent)
            }.asJob().planned { _, context in
                try await changes.planDelete(
                    context.parameters.require("volume"), checkDeletion)
            },
            ListedRoute(
                name: "VolumeStart", method: .post, path: "/v1/volumes/{volume}/start",
                request: VolumeStartReq.self, response: VolumeInfo.self, needsBody: false
            ) { request, context in
                let body = try await request.value(VolumeStartReq.self, absent: VolumeStartReq())
                return try await answer(context) { volume, asked in
                    try await changes.start(volume, force: body.forceStartBricks ?? false, asked)
                }
            }.asJob().planned { request, context in
                let body = try await request.value(VolumeStartReq.self, absent: VolumeStartReq())
                return try await changes.planStart(
                    context.parameters.require("volume"), force: body.forceStartBricks ?? false)
            },
            ListedRoute(
                name: "VolumeStop", method: .post, path: "/v1/volumes/{volume}/stop",
                request: VolumeStopReq.self, response: VolumeInfo.self, needsBody: false
            ) { _, context in
                try await answer(context) { volume, asked in
                    try await changes.stop(volume, asked)
                }
            }.asJob().planned { _, context in
                try await changes.planStop(context.parameters.require("volume"))
            },
            ListedRoute(
                name: "VolumeExpand", method: .post, path: "/v1/volumes/{volume}/expand",
                request: VolExpandReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(VolExpandReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.expand(volume, body, bricks, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planExpand(
                    context.parameters.require("volume"), request.value(VolExpandReq.self), bricks)
            },
            ListedRoute(
                name: "VolumeShrink", method: .post, path: "/v1/volumes/{volume}/shrink",
                request: VolShrinkReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(VolShrinkReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.shrink(volume, body, bricks, checkRemoval, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planShrink(
                    context.parameters.require("volume"), request.value(VolShrinkReq.self), bricks,
                    checkRemoval)
            },
            ListedRoute(
                name: "ReplaceBrick", method: .post, path: "/v1/volumes/{volume}/replacebrick",
                request: ReplaceBrickReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(ReplaceBrickReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.replaceBrick(volume, body, bricks, checkRemoval, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planReplace(
                    context.parameters.require("volume"),
                    request.value(ReplaceBrickReq.self), bricks, checkRemoval)
            },
        ]
    }

    private static func creation(_ request: Request, _ context: RESTContext) async throws
        -> VolCreateReq
    {
        let body = try await request.value(VolCreateReq.self)
        try context.caller.grant.require(volume: body.name)
        return body
    }

    private func info(_ volume: Volume) throws -> VolumeInfo {
        try VolumeShapes(state: changes.current()).info(volume)
    }

    /// What `change` made of the request's volume, or the job that does it.
    func answer(
        _ context: RESTContext,
        _ change: (String, ChangeRequest) async throws -> VolumeChanges.Changed
    ) async throws -> Response {
        let asked = context.change()
        let changed = try await change(context.parameters.require("volume"), asked)
        return asked.isAsync ? try await accepted(asked) : try response(to: changed)
    }

    /// The volume, and in a header who will follow later.
    private func response(to changed: VolumeChanges.Changed) throws -> Response {
        var response = try Response.json(info(changed.volume))
        if !changed.silent.isEmpty, let name = HTTPField.Name(silentNodesHeader) {
            response.headers[name] = changed.silent.joined(separator: ", ")
        }
        return response
    }

    /// The job that a change became, for who does not wait for its end.
    private func accepted(_ asked: ChangeRequest) async throws -> Response {
        guard let job = try await jobs.stored(asked.job) else {
            throw GD2Error(.internal, "job \(asked.job) is not in the store")
        }
        return try jobs.accepted(job)
    }
}
