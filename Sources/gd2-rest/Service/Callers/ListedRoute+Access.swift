import HTTPTypes
import RESTAPI

extension ListedRoute {
    /// Who may use it. A change that nobody has listed is for admins. See docs/operators/users.md.
    var access: RouteAccess {
        if let ownAccess { return ownAccess }
        switch name {
        // These show no volumes, or only the caller's.
        case "Ping", "GetVersion", "Permissions", "GetPeers", "GetPeer", "OptionCatalogue",
            "OptionGroupList", "VolumeList", "JobList", "JobShow", "EventsList", "EventsStream",
            "Ready", "RequestSucceeded":
            return RouteAccess(.viewer)
        case "VolumeStart", "VolumeStop", "VolumeOptions", "VolumeReset", "EditVolume", "JobCancel":
            return RouteAccess(.operator)
        case "MaintenanceEnter", "MaintenanceExit":
            return RouteAccess(.operator, isScoped: false)
        case "VolumeCreate", "AuditList":
            return RouteAccess(.admin)
        // The URL of a webhook is often its secret.
        case "JoinTokens", "UserList", "WebhookList", "WebhookStatus", "Statedump":
            return RouteAccess(.admin, isScoped: false)
        default:
            return RouteAccess(
                method == .get ? .viewer : .admin, isScoped: path.contains("{volume}"))
        }
    }
}
