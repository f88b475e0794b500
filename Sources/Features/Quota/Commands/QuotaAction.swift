package import CLIClient
package import FeatureAPI
import Formats
package import GD2Error
import Glibc
import RESTAPI

/// The action parsed from the arguments after the volume's name.
package enum QuotaAction {
    case status, enable, disable
    case list([String], LimitKind)
    /// `text` is the limit with its unit.
    case limit(QuotaLimitReq, text: String)
    case remove(String, type: String)
    /// `word` is the option's name as typed.
    case option(String, value: String, word: String)

    private static let options = [
        "default-soft-limit": "features.default-soft-limit",
        "soft-timeout": "features.soft-timeout", "hard-timeout": "features.hard-timeout",
        "alert-time": "features.alert-time",
    ]

    package init(_ action: String, _ values: [String]) throws(GD2Error) {
        let word = action.lowercased()
        switch (word, values.count) {
        case ("enable", 0): self = .enable
        case ("disable", 0): self = .disable
        case ("status", 0): self = .status
        case ("list", _): self = .list(values, .size)
        case ("list-objects", _): self = .list(values, .objects)
        case ("limit-usage", 2...3):
            let limit = QuotaLimitReq(
                path: values[0], size: values[1], softPercent: values.dropFirst(2).first)
            let hasUnit = !values[1].allSatisfy(\.isNumber)
            self = .limit(limit, text: hasUnit ? values[1] : "\(values[1]) bytes")
        case ("limit-objects", 2...3):
            guard let number = Int64(values[1]) else {
                throw GD2Error(
                    .invalid,
                    "invalid file limit \"\(values[1])\": expected a whole number of files")
            }
            let limit = QuotaLimitReq(
                path: values[0], objects: number, softPercent: values.dropFirst(2).first)
            self = .limit(limit, text: "\(number.counted("file"))")
        case ("remove", 1): self = .remove(values[0], type: "size")
        case ("remove-objects", 1): self = .remove(values[0], type: "objects")
        default:
            guard let key = Self.options[word], values.count == 1 else {
                let given = ([action] + values).joined(separator: " ")
                throw GD2Error(
                    .invalid,
                    "invalid quota action \"\(given)\"; see glustercli volume quota --help")
            }
            self = .option(key, value: values[0], word: action)
        }
    }

    var removesAllLimits: Bool { if case .disable = self { true } else { false } }

    package func operation(on name: String, names: BrickNames = BrickNames()) throws
        -> ReportOperation
    {
        func change<Answer>(_ request: APIRequest<Answer>, _ outcome: String) -> ReportOperation {
            let operation = ChangeOperation(request) { common in
                // Prompt only on a terminal, so that existing scripts keep working.
                guard removesAllLimits, isatty(STDIN_FILENO) == 1 else { return }
                try await common.confirm(
                    "Disable quota on volume \(name) and delete all its limits?",
                    withPlanOf: request)
            }
            return ReportOperation(changing: operation, outcome: "volume \(name): \(outcome)")
        }
        return switch self {
        case .status:
            try ReportOperation(reading: API.quotaStatus(name)) { status in
                var shown = status
                shown.bricks = names.apply(to: status.bricks, at: \.brick)
                return Report(status, names: status.bricks.map(\.brick), table: shown.text)
            }
        case .list(let paths, let kind):
            ReportOperation { common in
                let found = try await kind.usage(at: paths, of: name, common.client)
                return Report(
                    found, names: found.map(\.path.onOneLine), table: kind.text(of: found, name))
            }
        case .enable: try change(API.quotaEnable(name), "quota enabled; counting existing files")
        case .disable: try change(API.quotaDisable(name), "quota disabled and all limits removed")
        case .limit(let limit, let text):
            try change(API.quotaLimit(name, body: limit), "limit on \(limit.path) set to \(text)")
        case .remove(let path, let type):
            try change(
                API.quotaRemove(name).query("type", type).query("path", path),
                "limit on \(path) removed")
        case .option(let key, let value, let word):
            try change(
                API.volumeOptions(name, body: VolOptionReq(options: [key: value])),
                "\(word) set to \(value)")
        }
    }
}
