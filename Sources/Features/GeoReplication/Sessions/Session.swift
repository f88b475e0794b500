import FoundationEssentials
import GD2Error
import GeoReplicationAPI
import GlusterModel

/// A volume's copy at another site, as the store has it.
struct Session: Hashable, Sendable, Codable {
    var user: String
    var volume: String
    var volumeID: String
    /// Those of its bricks.
    var hosts: [String]
    var state = GeorepSession.State.created
    /// Of gsyncd, by name.
    var options: [String: String] = [:]
    /// The indices of the bricks whose workers copy. In a set without one, GlusterFS chooses.
    var active: [Int]?
    var isFailback: Bool?

    /// As gsyncd takes it: `h4::copy`.
    var remote: String { (user == "root" ? "" : user + "@") + "\(hosts.first ?? "")::\(volume)" }

    /// Whether somebody means it with `text`: an id, or `[USER@]HOST::VOLUME`.
    func isCalled(_ text: String) -> Bool {
        if text.lowercased() == volumeID || text == volume { return true }
        guard let address = try? RemoteAddress(text) else { return false }
        return address.user == user && address.volume == volume && hosts.contains(address.host)
    }
}

/// All sessions of a volume. They stand in its task, so that each node knows what has to run.
struct Sessions: Hashable, Sendable, Codable {
    static let kind = "geo-replication"
    var all: [Session] = []
    /// Users other than root as whom other sites copy to this volume.
    var users: [String]?
    /// Whether this copy has taken the place of its first site.
    var isPromoted: Bool?
    /// Set if the stored sessions cannot be decoded. Never stored.
    private(set) var isUnreadable: Bool?

    init(of volume: Volume) { self.init(volume.head.tasks?[Self.kind]) }

    init(_ task: VolumeTask?) {
        // Asked of all volumes at each change.
        guard let text = task?.command else { return }
        do { self = try JSONDecoder().decode(Sessions.self, from: Data(text.utf8)) } catch {
            isUnreadable = true
        }
    }

    init() {}

    func requireReadable(of volume: Volume) throws(GD2Error) {
        guard isUnreadable == true else { return }
        throw GD2Error(
            .unavailable,
            "cannot read the geo-replication sessions of volume \(volume.name); see glustercli "
                + "doctor")
    }

    /// Without these options, workers stay active and copy nothing (GlusterFS glusterd-volgen.c,
    /// `glusterd_check_geo_rep_configured`).
    @Sendable static func requiredOptions(of volume: Volume) -> [String: String] {
        let sessions = Sessions(of: volume)
        if sessions.isUnreadable == true {
            return SessionCreation.options.mapValues { _ in
                "an unreadable geo-replication session may need it"
            }
        }
        guard let session = sessions.all.first else { return [:] }
        return SessionCreation.options.mapValues { _ in
            "geo-replication to \(session.remote) needs it; delete the session first"
        }
    }

    func task(for volume: Volume, now: Date) throws(GD2Error) -> VolumeTask {
        try requireReadable(of: volume)
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        do {
            let text = String(decoding: try encoder.encode(self), as: UTF8.self)
            let nowMs = Int64(now.timeIntervalSince1970 * 1_000)
            var task = VolumeTask(
                id: "\(nowMs)", command: text, startedMs: nowMs, for: volume.topology)
            // Jobs are named by it.
            task.isStopped = !all.contains { $0.state == .started || $0.state == .created }
            return task
        } catch { throw GD2Error(.internal, "a session cannot be written: \(error)") }
    }
}

/// `[USER@]HOST::VOLUME`
struct RemoteAddress: Hashable, Sendable {
    var user: String
    var host: String
    var volume: String

    init(_ text: String) throws(GD2Error) {
        guard let middle = text.firstRange(of: "::") else {
            throw GD2Error(.invalid, "\"\(text)\" is not HOST::VOLUME")
        }
        let place = text[..<middle.lowerBound].split(
            separator: "@", omittingEmptySubsequences: false)
        try self.init(
            user: place.count == 2 ? String(place[0]) : "root",
            host: String(place.last ?? ""), volume: String(text[middle.upperBound...]))
    }

    /// All three become words of ssh and gsyncd.
    init(user: String, host: String, volume: String) throws(GD2Error) {
        let host = host.filter { !$0.isWhitespace }.lowercased()
        guard Self.isName(host), !host.isEmpty else {
            throw GD2Error(.invalid, "\"\(host)\" is not a host name or IPv4 address")
        }
        guard Self.isName(user), !user.isEmpty else {
            throw GD2Error(.invalid, "\"\(user)\" is not a user's name")
        }
        do { self.volume = try "\(VolumeName(validating: volume))" } catch {
            throw GD2Error(.invalid, "volume \"\(volume)\" of the other site: \(error)")
        }
        (self.user, self.host) = (user, host)
    }

    private static func isName(_ text: String) -> Bool {
        !text.hasPrefix("-")
            && text.utf8.allSatisfy {
                UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 | 0x20
                    || UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 || "-._".utf8.contains($0)
            }
    }
}
