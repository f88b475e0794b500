import FeatureAPI

/// The arguments of the snapshot commands (GlusterFS cli/src/cli-cmd-parser.c).
enum SnapshotSyntax {
    enum Selection: Hashable {
        case all
        case volume(String)
        case snapshot(String)
    }

    static let hardLimit = "snap-max-hard-limit"
    static let softLimit = "snap-max-soft-limit"
    private static let switches = ["auto-delete", "activate-on-create"]
    private static let settings = [hardLimit, softLimit] + switches
    private static let keywords = ["description", "force", "volume", "all"]

    static func selection(_ arguments: [String]) throws(SyntaxRefusal) -> Selection {
        guard let first = arguments.first else { return .all }
        guard arguments.count == (first == "volume" ? 2 : 1) else { throw SyntaxRefusal() }
        return first == "volume" ? .volume(arguments[1]) : .snapshot(first)
    }

    static func deletion(_ arguments: [String]) throws(SyntaxRefusal) -> Selection {
        guard !arguments.isEmpty else { throw SyntaxRefusal() }
        if arguments == ["all"] { return .all }
        return try selection(arguments)
    }

    /// The name gets a timestamp unless `no-timestamp` is given. `force` has no effect.
    static func creation(_ arguments: [String]) throws(SyntaxRefusal) -> SnapCreateReq {
        guard arguments.count >= 2 else { throw SyntaxRefusal("Invalid Syntax.") }
        try checkName(arguments[0], as: "Snapname", reserved: keywords)
        let options = ["no-timestamp", "description", "force"]
        guard !options.contains(arguments[1]) else {
            throw SyntaxRefusal("Please provide the volume name")
        }
        var spec = SnapCreateReq(volume: arguments[1], name: arguments[0], hasTimestamp: true)
        var rest = arguments.dropFirst(2)
        while let word = rest.popFirst() {
            switch word {
            case "no-timestamp": spec.hasTimestamp = false
            case "force": break
            case "description":
                guard !rest.isEmpty else { throw SyntaxRefusal("Please provide a description") }
                if rest.count > 1, rest.last == "force" { rest.removeLast() }
                spec.description = rest.joined(separator: " ")
                return spec
            default:
                throw SyntaxRefusal("Creating multiple volume snapshot is not supported as of now")
            }
        }
        return spec
    }

    static func clone(_ arguments: [String]) throws(SyntaxRefusal) -> SnapCloneReq {
        guard let name = arguments.first else { throw SyntaxRefusal() }
        let volfileKeywords = ["type", "subvolumes", "option", "end-volume", "volume_not_in_ring"]
        try checkName(name, as: "Clonename", reserved: keywords + settings + volfileKeywords)
        return SnapCloneReq(name: name)
    }

    private static func checkName(_ name: String, as kind: String, reserved: [String])
        throws(SyntaxRefusal)
    {
        if reserved.contains(name) {
            throw SyntaxRefusal("\"\(name)\" cannot be a \(kind.lowercased())")
        }
        for character in name where character != "-" && character != "_" {
            guard character.isASCII, character.isLetter || character.isNumber else {
                throw SyntaxRefusal(
                    "\(kind) can contain only alphanumeric, \"-\" and \"_\" characters")
            }
        }
    }

    static func config(_ arguments: [String]) throws(SyntaxRefusal) -> SnapConfigReq {
        var rest = arguments[...]
        let hasVolume = rest.first.map { !settings.contains($0) } ?? false
        if hasVolume { rest.removeFirst() }
        var allowed = settings
        while let name = rest.popFirst() {
            guard allowed.contains(name) else { throw SyntaxRefusal() }
            guard !hasVolume || name == hardLimit else {
                throw SyntaxRefusal("\(name) cannot be set to individual volumes.")
            }
            guard let value = rest.popFirst() else {
                throw SyntaxRefusal("Please provide a value for \(name).")
            }
            guard switches.contains(name) || (Int(value) ?? 0) > 0 else {
                throw SyntaxRefusal("Please enter an integer value greater than zero for \(name)")
            }
            allowed = name == hardLimit ? [softLimit] : []
        }
        return SnapConfigReq(arguments: arguments)
    }

    /// Makes the checks of `glusterd_snapshot_config_prevalidate`.
    static func check(_ spec: SnapConfigReq, against config: SnapConfig) throws(Refusal) {
        let hardMax = spec.volume == nil ? SnapConfig().hardLimit : config.hardLimit
        for (name, value) in spec.settings.sorted(by: { $0.key < $1.key }) {
            guard switches.contains(name) else {
                let most = name == hardLimit ? hardMax : 100
                if (Int(value) ?? 0) <= most { continue }
                throw Refusal("Invalid \(name) \(value). Expected range 1 - \(most)", .invalid)
            }
            let isOn = name == "auto-delete" ? config.autoDeletes : config.activatesOnCreate
            if value == (isOn ? "enable" : "disable") {
                throw Refusal("\(name) is already \(value)d", .invalid)
            }
        }
    }
}
