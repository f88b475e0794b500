import HTTPTypes
import Hummingbird
import RESTAPI

/// The routes that bring a brick back at its own place, or where its files were taken.
extension VolumeRoutes {
    var resets: [ListedRoute] {
        let path = "/v1/volumes/{volume}/resetbrick"
        return [
            ListedRoute(
                name: "MoveBrick", method: .post, path: "/v1/volumes/{volume}/movebrick",
                request: ReplaceBrickReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(ReplaceBrickReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.make(changes.moving(volume, body, bricks).change, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planMove(
                    context.parameters.require("volume"), request.value(ReplaceBrickReq.self),
                    bricks)
            },
            ListedRoute(
                name: "ResetBrickStart", method: .post, path: path + "/start",
                request: ResetBrickReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(ResetBrickReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.startReset(volume, body, bricks, checkRemoval, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planStartReset(
                    context.parameters.require("volume"), request.value(ResetBrickReq.self), bricks,
                    checkRemoval)
            },
            ListedRoute(
                name: "ResetBrickStop", method: .post, path: path + "/stop",
                request: ResetBrickReq.self, response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(ResetBrickReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.stopReset(volume, body, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planStopReset(
                    context.parameters.require("volume"), request.value(ResetBrickReq.self))
            },
            ListedRoute(
                name: "ResetBrick", method: .post, path: path, request: ResetBrickReq.self,
                response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(ResetBrickReq.self)
                return try await answer(context) { volume, asked in
                    try await changes.commitReset(volume, body, bricks, checkRemoval, asked)
                }
            }.asJob().planned { request, context in
                try await changes.planCommitReset(
                    context.parameters.require("volume"), request.value(ResetBrickReq.self), bricks,
                    checkRemoval)
            },
        ]
    }
}
