import RESTAPI

extension Endpoint {
    init(_ route: RouteDescription) {
        let types =
            Self.typesOf010[route.name]
            ?? (Self.name(of: route.request), Self.name(of: route.response))
        self.init(
            name: route.name, description: "", methods: [route.method.rawValue], path: route.path,
            requestType: types.request, responseType: types.response)
    }

    /// The type names that version 0.1.0 listed, where they differ from the real ones.
    private static let typesOf010: [String: (request: String, response: String)] = [
        "SetClusterOptions": ("VolOptionReq", ""),
        "ResetClusterOptions": ("VolOptionResetReq", ""),
        "GetClusterOptions": ("", ""),
        "OptionGroupList": ("", "[OptionGroup]"),
        "OptionGroupCreate": ("OptionGroupReq", "OptionGroup"),
    ]

    /// `VolumeInfo`, or `[VolumeInfo]` for a list; empty without a type.
    private static func name(of type: Any.Type?) -> String {
        guard let type else { return "" }
        guard let list = type as? any ListType.Type else { return "\(type)" }
        return "[\(name(of: list.element))]"
    }
}

private protocol ListType { static var element: Any.Type { get } }

extension Array: ListType {
    fileprivate static var element: Any.Type { Element.self }
}
