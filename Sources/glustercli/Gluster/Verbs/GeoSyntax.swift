import FeatureAPI
import Glibc

/// The arguments of `volume geo-replication` (GlusterFS cli/src/cli-cmd-parser.c).
struct GeoSyntax {
    enum Action: String, CaseIterable {
        case create, start, stop, pause, resume, delete, config, status

        var gerund: String {
            let stem = self == .stop ? "stopp" : rawValue
            let word = stem.hasSuffix("e") ? String(stem.dropLast()) : stem
            return "\(word.prefix(1).uppercased())\(word.dropFirst())ing"
        }
    }

    /// The primary volume and the secondary. Only `status` can have fewer than two.
    private(set) var names: [String]
    let action: Action
    private(set) var port: Int?
    /// `push-pem`.
    private(set) var pushesKey = false
    private var skipsVerification = false
    private(set) var isForced = false
    /// The option and value of `config`, or else `detail` or `reset-sync-time`.
    private(set) var rest: [String] = []

    init(_ arguments: [String]) throws(SyntaxRefusal) {
        let hasRemote = arguments.count > 2 && arguments[1].contains { $0 == ":" || $0 == "/" }
        let count = hasRemote ? 2 : arguments.count - (arguments.last == "detail" ? 2 : 1)
        guard hasRemote || count == 0 || count == 1,
            let word = GlusterVerb.match(arguments[count], Set(Action.allCases.map(\.rawValue))),
            let action = Action(rawValue: word), hasRemote || action == .status,
            !arguments[0].contains(":")
        else { throw SyntaxRefusal() }
        self.action = action
        names = Array(arguments.prefix(count))
        if hasRemote {
            guard names[1].contains("::"), !names[1].contains(":::") else {
                throw SyntaxRefusal("Invalid secondary url: \(names[1])")
            }
            names[1] = String(names[1].trimmingPrefix("root@"))
        }
        var tail = arguments.dropFirst(count + 1)
        if action == .config {
            rest = try Self.setting(Array(tail))
            return
        }
        while let word = tail.popFirst() {
            switch (word, action) {
            case ("detail", .status), ("reset-sync-time", .delete): rest = [word]
            case ("force", _) where action != .status: isForced = true
            case ("push-pem", .create): pushesKey = true
            case ("no-verify", .create): skipsVerification = true
            case ("ssh-port", .create):
                guard let number = Int(tail.popFirst() ?? ""), number > 0 else {
                    throw SyntaxRefusal("Please enter an integer value for ssh_port")
                }
                port = number
            default: throw SyntaxRefusal()
            }
        }
    }

    /// `no-verify` waives only the SSH login. Overwriting the secondary's files needs `force`.
    var needsLogin: Bool { pushesKey || !skipsVerification }

    // MARK: Session state

    /// Whether `state` is already the state that the action would produce.
    func isDone(in state: GeorepSession.State?) -> Bool {
        switch action {
        case .start, .resume: state == .started
        case .stop: state == .stopped || state == .created
        case .pause: state == .paused
        case .create, .delete, .config, .status: false
        }
    }

    /// Returns glusterd's error for a session in `state`, or nil if the action can proceed. A nil
    /// state means that there is no session (xlators/mgmt/glusterd/src/glusterd-geo-rep.c).
    func blocker(in state: GeorepSession.State?) -> String? {
        let (pair, joined) = (names.joined(separator: " and "), names.joined(separator: " & "))
        if action == .create {
            return state == nil || isForced ? nil : "Session between \(pair) is already created."
        }
        guard let state else { return "Geo-replication session between \(pair) does not exist." }
        if action == .delete, state == .started || state == .paused {
            return "geo-replication session between \(joined) is still active. Please stop the "
                + "session and retry."
        }
        guard !isForced, isDone(in: state) else { return nil }
        return switch action {
        case .start: "geo-replication session between \(joined) already started"
        case .pause: "Geo-replication session between \(pair) already Paused."
        case .resume: "Geo-replication session between \(pair) is not Paused."
        default: "geo-replication session b/w \(joined) is not running on this node."
        }
    }

    // MARK: Times

    /// Formats a time as gsyncd does, in the local time zone.
    static func localTime(_ seconds: Int) -> String {
        var (time, parts) = (time_t(seconds), tm())
        var buffer = [CChar](repeating: 0, count: 64)
        tzset()
        guard localtime_r(&time, &parts) != nil else { return "N/A" }
        let count = strftime(&buffer, 64, "%Y-%m-%d %H:%M:%S", &parts)
        return String(decoding: buffer.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }

    /// Converts the local time of a checkpoint to Unix time, in seconds.
    private static func setting(_ arguments: [String]) throws(SyntaxRefusal) -> [String] {
        let label = arguments.dropFirst().joined(separator: " ")
        guard arguments.first == "checkpoint", arguments.count > 1, label.lowercased() != "now",
            Int(label) == nil
        else { return arguments }
        let numbers = fields(of: label)
        if numbers.count == 6 {
            var parts = tm()
            (parts.tm_year, parts.tm_mon) = (numbers[0] - 1_900, numbers[1] - 1)
            (parts.tm_mday, parts.tm_hour) = (numbers[2], numbers[3])
            (parts.tm_min, parts.tm_sec, parts.tm_isdst) = (numbers[4], numbers[5], -1)
            let seconds = Int(mktime(&parts))
            // mktime turns February 31 into a day in March.
            if fields(of: localTime(seconds)) == numbers { return ["checkpoint", "\(seconds)"] }
        }
        throw SyntaxRefusal("Invalid Checkpoint label. Use format \"Y-m-d H:M:S\"")
    }

    private static func fields(of time: String) -> [Int32] {
        time.split { "-: ".contains($0) }.map { Int32(Int16($0) ?? -1) }
    }
}
