extension API {
    public static let eventsList = APIRoute<Void, Void, [EventInfo]>(
        "EventsList", .get, "/v1/events", "List recent events.",
        query: [
            .text(
                "after", "List up to 1000 events after this event ID, instead of the newest 1000."),
            .text("since", "List only events at or after this time (RFC 3339)."),
            .text("until", "List only events before this time (RFC 3339)."),
            .text("volume", "List only events for the named volume."),
            .number("limit", "Maximum number of events, up to 1000."),
        ],
        access: RouteAccess(.viewer))
    public static let eventsStream = APIRoute<Void, Void, EventInfo>(
        "EventsStream", .get, "/v1/events/stream", "Follow events as server-sent events.",
        access: RouteAccess(.viewer), traits: [.stream])
    public static let webhookList = APIRoute<Void, Void, [String]>(
        "WebhookList", .get, "/v1/events/webhook", "List the URLs of webhooks.",
        access: RouteAccess(.admin, isScoped: false))
    public static let webhookStatus = APIRoute<Void, Void, [WebhookInfo]>(
        "WebhookStatus", .get, "/v1/events/webhook/status",
        "Get the delivery status of each webhook.", access: RouteAccess(.admin, isScoped: false))
    public static let webhookAdd = APIRoute<Void, WebhookReq, Void>(
        "WebhookAdd", .post, "/v1/events/webhook", "Add a webhook.")
    public static let webhookDelete = APIRoute<Void, WebhookReq, Void>(
        "WebhookDelete", .delete, "/v1/events/webhook", "Delete a webhook.", status: [204])
    public static let webhookTest = APIRoute<Void, WebhookReq, Void>(
        "WebhookTest", .post, "/v1/events/webhook/test",
        "Send a test event to a webhook from every node.", traits: [.refusesKey])
    public static let emailStatus = APIRoute<Void, Void, EmailInfo>(
        "EmailStatus", .get, "/v1/events/email",
        "Get the e-mail settings and delivery status. Returns 404 while e-mail is disabled.",
        access: RouteAccess(.admin, isScoped: false))
    public static let emailEnable = APIRoute<Void, EmailReq, Void>(
        "EmailEnable", .post, "/v1/events/email", "Send health events by e-mail.",
        traits: [.refusesKey])
    public static let emailDisable = APIRoute<Void, Void, Void>(
        "EmailDisable", .delete, "/v1/events/email", "Stop sending e-mail.", status: [204])
    public static let emailTest = APIRoute<Void, Void, [String]>(
        "EmailTest", .post, "/v1/events/email/test",
        "Send a test message from up to five nodes, and return their names.", traits: [.refusesKey])
    public static let traceStatus = APIRoute<Void, Void, TraceSettings>(
        "TraceStatus", .get, "/v1/tracemgmt", "Get the tracing settings.")
    public static let traceEnable = APIRoute<Void, TraceSettings, TraceSettings>(
        "TraceEnable", .post, "/v1/tracemgmt", "Enable tracing.", status: [201])
    public static let traceUpdate = APIRoute<Void, TraceSettings, TraceSettings>(
        "TraceUpdate", .post, "/v1/tracemgmt/update", "Change the tracing settings.")
    public static let traceDisable = APIRoute<Void, Void, Void>(
        "TraceDisable", .delete, "/v1/tracemgmt", "Disable tracing.", status: [204])
    public static let pluginList = APIRoute<Void, Void, [PluginInfo]>(
        "PluginList", .get, "/v1/plugins", "List the plugins of this node.")
    public static let pluginRegister = APIRoute<Void, PluginReq, Void>(
        "PluginRegister", .post, "/v1/plugins", "Register a plugin on this node.", status: [204],
        traits: [.refusesKey])
    public static let pluginRemove = APIRoute<Void, Void, Void>(
        "PluginRemove", .delete, "/v1/plugins", "Remove a plugin from this node.",
        query: [.text("name", "Name of the plugin. Required.")], status: [204],
        traits: [.refusesKey])
}
