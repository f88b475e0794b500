import GD2Error
import RESTAPI
import StoreMirror

/// Lists the routes that the caller, or another user, may use.
struct PermissionsRoute: Sendable {
    let routes: [RouteDescription]
    let mirror: StoreMirror

    var listed: [RouteHandler] {
        [
            .read(API.permissions) { call in
                let (name, grant) = try subject(call.query["user"], call.caller)
                let volume = call.query["volume"]
                let actions = routes.map { route in
                    do throws(GD2Error) {
                        try grant.require(route, volume: volume)
                        return PermissionsInfo.Action(name: route.name, refusal: nil)
                    } catch {
                        return PermissionsInfo.Action(name: route.name, refusal: error.message)
                    }
                }
                return PermissionsInfo(
                    user: name, role: grant.role, volumes: grant.volumes, actions: actions)
            }
        ]
    }

    private func subject(_ name: String?, _ caller: Caller) throws(GD2Error) -> (String, Grant) {
        guard let name else { return (caller.description, caller.grant) }
        guard caller.grant == .everything else {
            throw GD2Error(
                .notAllowed, "only a cluster admin can view the permissions of other users")
        }
        guard let user = StoredUser(name, in: mirror.view) else { throw StoredUser.unknown(name) }
        return (user.name, user.grant)
    }
}
