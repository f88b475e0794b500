import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// `gluster-mountbroker add` or `remove`. The tool edits glusterd.vol, which gd2 does not read, so
/// the same change is made to the volumes' geo-replication users.
enum BrokerChange: Hashable {
    case add(volume: String, user: String)
    /// `.` matches every volume or every user, but not both.
    case remove(volume: String, user: String)

    init?(_ command: ToolCommand) {
        guard case .execute("mountbroker.py", let arguments) = command, arguments.count == 3
        else { return nil }
        let (volume, user) = (arguments[1], arguments[2])
        if arguments[0] == "node-add" {
            self = .add(volume: volume, user: user)
        } else if arguments[0] == "node-remove", volume != "." || user != "." {
            self = .remove(volume: volume, user: user)
        } else {
            return nil
        }
    }

    /// Returns the users of the volume `name` after the change.
    func users(_ users: [String], of name: String) -> [String] {
        switch self {
        case .add(let volume, let user):
            return volume == name && user != "root" && !users.contains(user)
                ? users + [user] : users
        case .remove(let volume, let user):
            guard volume == "." || volume == name else { return users }
            return users.filter { user != "." && $0 != user }
        }
    }

    /// Only a started volume's users can be changed.
    func check(_ core: any VolumeCore) async throws {
        if case .add(let volume, _) = self { _ = try await core.startedVolume(volume) }
        for (volume, _) in try await changes(core) {
            _ = try await core.startedVolume("\(volume.name)")
        }
    }

    func apply(_ call: RouteCall, _ core: any VolumeCore) async throws {
        for (volume, sessions) in try await changes(core) {
            _ = try await core.setGeoSessions(sessions, of: volume, for: call)
        }
    }

    private func changes(_ core: any VolumeCore) async throws -> [(Volume, GeoSessions)] {
        try await core.volumes().compactMap { volume -> (Volume, GeoSessions)? in
            var sessions = GeoSessions(of: volume)
            let old = sessions.users ?? []
            let new = users(old, of: "\(volume.name)")
            guard new != old else { return nil }
            sessions.users = new.isEmpty ? nil : new
            return (volume, sessions)
        }
    }
}
