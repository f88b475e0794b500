import Formats
import RESTAPI

/// The parameters of a storage class, or the options of `docker volume create`.
package struct ClaimParameters: Hashable, Sendable {
    /// The volume in which the claim is a directory. If nil, the claim is a whole volume.
    package private(set) var pool: String?
    private(set) var uid: UInt32?
    private(set) var gid: UInt32?
    /// True if a whole volume gets a quota limit of its own size, which `df` then shows.
    private(set) var hasQuota = false
    /// The layout, placement and options of a whole volume.
    private(set) var volume = VolCreateReq(name: "", subvols: [])

    package static let volumeKeys = [
        "replica", "arbiter", "disperse", "redundancy", "device-tags", "zones", "provisioner",
        "snapshots", "quota", "options",
    ]
    private static let keys = ["pool", "uid", "gid"] + volumeKeys

    /// `otherKeys` are the keys that the caller handles. They are used only in error messages.
    package init(_ typed: [String: String], otherKeys: [String] = []) throws(ClaimError) {
        let values = try Self.normalized(typed)
        for (key, value) in values.sorted(by: { $0.key < $1.key }) {
            guard Self.keys.contains(key) else {
                let known = (otherKeys + Self.keys).joined(separator: ", ")
                throw ClaimError(.invalid, "unknown parameter \"\(key)\": expected \(known)")
            }
            try set(key, to: value)
        }
        if pool != nil, let key = Self.volumeKeys.first(where: { values[$0] != nil }) {
            throw ClaimError(
                .invalid,
                "parameters \"\(key)\" and \"pool\" cannot be combined: "
                    + "\"\(key)\" applies only to a new volume, "
                    + "but \"pool\" creates a directory in an existing volume")
        }
    }

    /// Returns the parameters with keys in lower case, and without surrounding spaces.
    package static func normalized(_ typed: [String: String]) throws(ClaimError) -> [String: String]
    {
        var values: [String: String] = [:]
        for (key, value) in typed {
            let key = key.withoutOuterBlanks.lowercased()
            guard values.updateValue(String(value.withoutOuterBlanks), forKey: key) == nil else {
                throw ClaimError(.invalid, "parameter \(key) is specified twice")
            }
        }
        return values
    }

    package static func list(_ text: String) -> [String] {
        text.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    /// The number of bricks in each set, or nil if it depends on the number of nodes.
    var bricksPerSet: Int? {
        if let disperse = volume.disperse { return disperse }
        return volume.arbiter == 1 ? 3 : volume.replica
    }

    /// Without `redundancy`, gd2 chooses a redundancy of at least 1.
    var dataBricksMax: Int {
        volume.disperse.map { max(1, $0 - (volume.disperseRedundancy ?? 1)) } ?? 1
    }

    private mutating func set(_ key: String, to value: String) throws(ClaimError) {
        func invalid(_ expected: String) -> ClaimError {
            ClaimError(.invalid, "invalid \(key) \"\(value)\": expected \(expected)")
        }
        func number(_ range: ClosedRange<Int>) throws(ClaimError) -> Int {
            if let number = Int(value), range.contains(number) { return number }
            throw invalid("a number from \(range.lowerBound) to \(range.upperBound)")
        }
        switch key {
        case "pool":
            guard value.isPlainName else { throw invalid("the name of a volume") }
            pool = value
        case "uid": uid = UInt32(try number(0...Int(UInt32.max - 1)))
        case "gid": gid = UInt32(try number(0...Int(UInt32.max - 1)))
        case "replica": volume.replica = try number(1...16)
        case "arbiter": volume.arbiter = try number(0...1)
        case "disperse": volume.disperse = try number(3...32)
        case "redundancy": volume.disperseRedundancy = try number(1...15)
        case "device-tags": volume.deviceTags = Self.list(value)
        case "zones": volume.limitZones = Self.list(value)
        case "provisioner": volume.provisioner = value.lowercased()
        case "snapshots", "quota":
            let isOn = ["true", "yes", "on", "1"].contains(value.lowercased())
            guard isOn || ["false", "no", "off", "0"].contains(value.lowercased()) else {
                throw invalid("true or false")
            }
            if key == "quota" { hasQuota = isOn } else { volume.snapshot = isOn }
        default:
            var options: [String: String] = [:]
            for item in value.split(separator: ",") {
                let pair = item.split(separator: "=", maxSplits: 1).map(\.withoutOuterBlanks)
                guard pair.count == 2 else { throw invalid("KEY=VALUE, separated by commas") }
                options[pair[0].lowercased()] = String(pair[1])
            }
            volume.options = options
        }
    }
}
