import Formats
import FoundationEssentials
import Logging
import TOMLKit

/// A program's own settings: a struct whose properties are `Bool`, `Int`, `String`, `[String]` or
/// `[String: String]`, each with a default. The property `stateDirectory` is the key
/// `state-directory` of the file, `GD2_STATE_DIRECTORY` of the environment and
/// `--set state-directory=…` among the flags.
public protocol DaemonConfiguration: Codable, Sendable {
    init()
    /// A short description of each key for users, including its unit and range.
    static var meanings: [String: String] { get }
    /// Returns one message, naming the key, per invalid value. Any problem prevents startup.
    func problems() -> [String]
}

/// The settings that all daemons share.
struct CommonSettings: DaemonConfiguration {
    var logLevel = "info"
    var stopTimeoutSeconds = 1
    var metricsSocket = ""

    static let meanings = [
        "log-level":
            "Minimum level to log: trace, debug, info, notice, warning, error or critical. Takes "
            + "effect on reload.",
        "stop-timeout-seconds":
            "Seconds (1 to 300) to wait for running requests after SIGTERM. Remaining connections "
            + "are then closed, and clients reconnect after the restart.",
        "metrics-socket":
            "Path of the Unix socket that serves metrics. Leave empty to disable. Ignored if "
            + "systemd provides the socket.",
    ]

    /// Ignores case, and accepts the level names that syslog and other loggers use.
    mutating func normalizeLogLevel() {
        let aliases = ["warn": "warning", "err": "error", "crit": "critical", "fatal": "critical"]
        let name = logLevel.lowercased()
        if let level = Logger.Level(rawValue: aliases[name] ?? name) { logLevel = level.rawValue }
    }

    func problems() -> [String] {
        var problems: [String] = []
        if Logger.Level(rawValue: logLevel) == nil {
            let known = Logger.Level.allCases.map(\.rawValue).joined(separator: ", ")
            problems.append("invalid log-level \"\(logLevel)\": expected one of \(known)")
        }
        if !(1...300).contains(stopTimeoutSeconds) {
            problems.append("stop-timeout-seconds must be from 1 to 300, got \(stopTimeoutSeconds)")
        }
        return problems
    }
}

/// Everything that is wrong with a configuration.
public struct ConfigurationError: Error, Equatable, CustomStringConvertible {
    public var problems: [String]
    public var description: String { problems.joined(separator: "\n") }
}

/// Reads a configuration. The order of precedence is flags, environment, file, defaults.
struct ConfigurationReader {
    var file: String
    /// Whether the file must exist, which is the case if a flag specified it.
    var fileIsRequired: Bool
    var environment: [String: String]
    /// `key=value`, from flags.
    var assignments: [String]

    func read<Configuration: DaemonConfiguration>(
        _: Configuration.Type
    ) throws -> (Configuration, CommonSettings) {
        let own = try Self.settings(of: Configuration())
        let common = try Self.settings(of: CommonSettings())
        var values = own.merging(common) { own, _ in own }
        let kinds = values
        var problems = try applyFile(to: &values, kinds)
        applyEnvironment(to: &values, kinds, &problems)
        applyAssignments(to: &values, kinds, &problems)
        guard problems.isEmpty else { throw ConfigurationError(problems: problems) }
        let configuration = try Self.decode(Configuration.self, from: values)
        var settings = try Self.decode(CommonSettings.self, from: values)
        settings.normalizeLogLevel()
        problems = settings.problems() + configuration.problems()
        guard problems.isEmpty else { throw ConfigurationError(problems: problems) }
        return (configuration, settings)
    }

    private func applyFile(
        to values: inout [String: Setting], _ kinds: [String: Setting]
    ) throws -> [String] {
        let found: Data?
        do { found = try ConfigurationFile.read(file) } catch {
            return ["cannot read \(file): \(error)"]
        }
        guard let data = found else {
            return fileIsRequired ? ["cannot read \(file): the file does not exist"] : []
        }
        // The parser stops at a NUL, and what editors call "Unicode" is UTF-16, which has many.
        if data.contains(0) || data.starts(with: [0xff, 0xfe]) || data.starts(with: [0xfe, 0xff]) {
            return ["\(file): the file is UTF-16 or binary; save it as UTF-8"]
        }
        let text = String(decoding: data, as: UTF8.self)
        if let line = Self.overlongLine(in: data) {
            return ["\(file):\(line): the line is longer than \(Limits.lineBytes) bytes"]
        }
        if let line = Self.namelessTable(in: text) {
            return ["\(file):\(line): expected a table name after ["]
        }
        let table: TOMLTable
        do { table = try TOMLTable(string: text) } catch let error as TOMLParseError {
            let line = error.source.begin.line
            let cause = SyntaxCause.find(at: line, in: text, kinds) ?? error.description
            return ["\(file):\(line): \(cause)"]
        }
        var problems: [String] = []
        for (key, value) in table {
            let place = "\(file):\(Self.line(of: key, in: text)): \(key)"
            guard let kind = kinds[Self.camelCase(key)] else {
                problems.append("\(place) is not a known setting\(Self.list(kinds))")
                continue
            }
            guard let setting = kind.convert(value) ?? Setting.size(value.string, key) else {
                problems.append("\(place) must be \(kind.expected(for: key))")
                continue
            }
            values[Self.camelCase(key)] = setting
        }
        return problems
    }

    /// The parser crashes on a key with tens of thousands of parts.
    private static func overlongLine(in data: Data) -> Int? {
        let lines = data.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return lines.firstIndex { $0.count > Limits.lineBytes }.map { $0 + 1 }
    }

    /// Finds a line with no name after its `[`, which would crash the parser.
    private static func namelessTable(in text: String) -> Int? {
        let lines = text.allLines.map(\.unicodeScalars)
        for (number, line) in lines.enumerated() {
            // The parser accepts line endings other than \n.
            for part in line.split(whereSeparator: { ("\u{a}"..."\u{d}").contains($0) }) {
                let isSpace = { (scalar: Unicode.Scalar) in
                    scalar.properties.isWhitespace || scalar == "\u{feff}"
                }
                let rest = part.drop(while: isSpace)
                guard rest.first == "[" else { continue }
                let name = rest.drop { isSpace($0) || $0 == "[" }.first
                let isName = name.map { name in
                    name.isASCII
                        && (name.properties.isAlphabetic
                            || "0123456789_-\"']".unicodeScalars.contains(name))
                }
                if isName != true { return number + 1 }
            }
        }
        return nil
    }

    /// Unknown variables are not errors, because they may be meant for another program.
    private func applyEnvironment(
        to values: inout [String: Setting], _ kinds: [String: Setting], _ problems: inout [String]
    ) {
        for (key, kind) in kinds {
            let name = Self.variable(for: key)
            guard let text = environment[name], !Self.isLink(name, text) else { continue }
            if let setting = kind.parse(text) ?? Setting.size(text, key) {
                values[key] = setting
            } else {
                problems.append(
                    "environment variable \(name) must be \(kind.expected(for: key)), got "
                        + "\"\(text)\""
                )
            }
        }
    }

    /// Returns the variables that are named like a setting but were set by a container runtime.
    func ignoredVariables(for configuration: some DaemonConfiguration) -> [String] {
        let names = type(of: configuration).meanings.keys.map { Self.variable(for: $0) }
        return names.filter { Self.isLink($0, environment[$0] ?? "") }.sorted()
    }

    /// Returns the `GD2_` variables that match no setting, without those that Kubernetes and Docker
    /// set for every service and link.
    func unknownVariables(for configuration: some DaemonConfiguration) -> [String] {
        let keys = type(of: configuration).meanings.merging(CommonSettings.meanings) { own, _ in own
        }.keys
        let known = Set(keys.map { Self.variable(for: $0) } + ["GD2_FAIL_POINT"])
        return environment.filter { name, value in
            let isGenerated =
                !Set(name.split(separator: "_").dropLast()).isDisjoint(with: ["SERVICE", "ENV"])
                || name.split(separator: "_").contains { $0.allSatisfy(\.isNumber) }
            return name.uppercased().hasPrefix("GD2_") && !known.contains(name) && !isGenerated
                && !Self.isLink(name, value)
        }.keys.sorted()
    }

    private static func variable(for key: String) -> String {
        "GD2_" + String(kebabCase(key).uppercased().map { $0 == "-" ? "_" : $0 })
    }

    /// Kubernetes sets NAME_PORT=tcp://ADDRESS:PORT for each service in a pod's namespace
    /// (pkg/kubelet/envvars/envvars.go). Docker's links do too, and add NAME_NAME=/CONTAINER/ALIAS.
    private static func isLink(_ name: String, _ value: String) -> Bool {
        if name.hasSuffix("_NAME") { return value.hasPrefix("/") }
        return name.hasSuffix("_PORT")
            && ["tcp://", "udp://", "sctp://"].contains { value.hasPrefix($0) }
    }

    private func applyAssignments(
        to values: inout [String: Setting], _ kinds: [String: Setting], _ problems: inout [String]
    ) {
        for assignment in assignments {
            let parts = assignment.split(
                separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2 else {
                problems.append("--set \(assignment): expected KEY=VALUE\(Self.list(kinds))")
                continue
            }
            let key = Self.camelCase(String(parts[0]))
            guard let kind = kinds[key] else {
                problems.append(
                    "--set \(assignment): \(parts[0]) is not a known setting"
                        + Self.list(kinds))
                continue
            }
            if let setting = kind.parse(String(parts[1])) ?? Setting.size(String(parts[1]), key) {
                values[key] = setting
            } else {
                problems.append("--set \(assignment): the value must be \(kind.expected(for: key))")
            }
        }
    }

    private static func list(_ kinds: [String: Setting]) -> String {
        "; valid settings are " + kinds.keys.map(kebabCase).sorted().joined(separator: ", ")
    }

    static func settings(
        of configuration: some DaemonConfiguration
    ) throws -> [String: Setting] {
        let data = try JSONEncoder().encode(configuration)
        return try JSONDecoder().decode([String: Setting].self, from: data)
    }

    private static func decode<Value: Decodable>(
        _ type: Value.Type, from values: [String: Setting]
    ) throws -> Value {
        try JSONDecoder().decode(type, from: JSONEncoder().encode(values))
    }

    private static func line(of key: String, in text: String) -> Int {
        let lines = text.allLines
        let found = lines.firstIndex { line in
            let line = line.drop { $0 == " " || $0 == "[" || $0 == "\"" }
            return line.hasPrefix(key)
        }
        return (found ?? 0) + 1
    }

    static func kebabCase(_ key: String) -> String {
        key.reduce(into: "") { text, letter in
            if letter.isUppercase { text += "-" }
            text += letter.lowercased()
        }
    }

    static func camelCase(_ key: String) -> String {
        let parts = key.split(separator: "-")
        return parts.dropFirst().reduce(String(parts.first ?? "")) { text, part in
            text + part.prefix(1).uppercased() + part.dropFirst()
        }
    }
}
