import CLIClient
import GD2Error
import QuotaAPI

/// What the words after the volume's name ask for.
enum QuotaAction {
    case status
    case list([String], LimitKind)
    case change(method: String, route: String, QuotaLimitReq?, outcome: String)
    case option(String, value: String)

    private static let options = [
        "default-soft-limit": "features.default-soft-limit",
        "soft-timeout": "features.soft-timeout", "hard-timeout": "features.hard-timeout",
        "alert-time": "features.alert-time",
    ]

    init(_ action: String, _ values: [String]) throws(GD2Error) {
        let word = action.lowercased()
        switch (word, values.count) {
        case ("enable", 0):
            self = .change(
                method: "POST", route: "", nil, outcome: "quota is enabled, and files are counted")
        case ("disable", 0):
            self = .change(
                method: "DELETE", route: "", nil, outcome: "quota is disabled, and limits are gone")
        case ("status", 0): self = .status
        case ("list", _): self = .list(values, .size)
        case ("list-objects", _): self = .list(values, .objects)
        case ("limit-usage", 2...3):
            let limit = QuotaLimitReq(
                path: values[0], size: values[1], softPercent: values.dropFirst(2).first)
            let hasUnit = !values[1].allSatisfy(\.isNumber)
            self = .limit(limit, hasUnit ? values[1] : "\(values[1]) bytes")
        case ("limit-objects", 2...3):
            guard let number = Int64(values[1]) else {
                throw GD2Error(.invalid, "\"\(values[1])\" is not a number of files")
            }
            let limit = QuotaLimitReq(
                path: values[0], objects: number, softPercent: values.dropFirst(2).first)
            self = .limit(limit, "\(number) files")
        case ("remove", 1): self = .removal(values[0], "size")
        case ("remove-objects", 1): self = .removal(values[0], "objects")
        default:
            guard let key = Self.options[word], values.count == 1 else {
                let given = ([action] + values).joined(separator: " ")
                throw GD2Error(
                    .invalid,
                    "volume quota has no action \"\(given)\": see glustercli volume quota --help")
            }
            self = .option(key, value: values[0])
        }
    }

    private static func limit(_ limit: QuotaLimitReq, _ text: String) -> QuotaAction {
        .change(
            method: "POST", route: "/limit", limit, outcome: "\(limit.path) may hold \(text)")
    }

    private static func removal(_ path: String, _ type: String) -> QuotaAction {
        .change(
            method: "DELETE", route: "/limit?type=\(type)&path=" + RoutePath.escaped(path), nil,
            outcome: "\(path) has no such limit any more")
    }

    var removesAllLimits: Bool {
        if case .change("DELETE", "", _, _) = self { true } else { false }
    }
}
