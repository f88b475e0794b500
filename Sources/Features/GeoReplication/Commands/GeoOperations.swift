import ArgumentParser
package import CLIClient
package import FeatureAPI
import RESTAPI

/// The requests that change a geo-replication session. `remote` is `[USER@]HOST::VOLUME`.
package enum GeoOperations {
    package enum Transition: String { case start, stop, pause, resume }

    package static let defaultSSHPort = 22

    package static func create(_ volume: String, _ remote: String, port: Int, force: Bool) throws
        -> APIRequest<GeorepSession>
    {
        var body = try creation(volume, remote, port: port)
        if force { body.force = true }
        return API.georepCreateByName(body: body)
    }

    package static func change(_ volume: String, _ remote: String, _ transition: Transition) throws
        -> APIRequest<GeorepSession>
    {
        let route =
            switch transition {
            case .start: API.georepStart
            case .stop: API.georepStop
            case .pause: API.georepPause
            case .resume: API.georepResume
            }
        return try route(volume, remote, body: nil)
    }

    package static func delete(_ volume: String, _ remote: String, resetsSyncTime: Bool) throws
        -> APIRequest<Void>
    {
        try API.georepDelete(volume, remote).query("reset-sync-time", resetsSyncTime ? "true" : nil)
    }

    static func creation(
        _ volume: String, _ remote: String, port: Int
    ) throws -> GeorepCreateReq {
        guard let middle = remote.firstRange(of: "::") else {
            throw ValidationError("invalid secondary volume \"\(remote)\": expected HOST::VOLUME")
        }
        let place = remote[..<middle.lowerBound].split(separator: "@", maxSplits: 1)
        return GeorepCreateReq(
            volume: volume, remoteUser: place.count == 2 ? String(place[0]) : nil,
            remoteHosts: [GeorepHost(String(place.last ?? ""))],
            remoteVolume: String(remote[middle.upperBound...]),
            sshPort: port == defaultSSHPort ? nil : port)
    }
}
