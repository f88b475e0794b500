import CLIClient
import FeatureCommands
import GD2Error
import RESTAPI

extension WaitCondition {
    static let all = ofVolumes + FeatureCommands.conditions + ofNodes

    private static let ofVolumes = [
        volume(is: .started), volume(is: .stopped),
        WaitCondition(.volume, "online") { client, path in
            try await client.get(path + "/bricks", as: [BrickStatus].self).first {
                $0.online != true
            }.map { "brick \($0.info.host):\($0.info.path) is not online" }
        },
        WaitCondition(.volume, "deleted") { client, path in
            do { _ = try await client.send("GET", path, nil) } catch let error as GD2Error
                where error.code == .notFound
            { return nil }
            return "it exists"
        },
    ]

    private static let ofNodes = [
        WaitCondition(.peer, "online") { client, path in
            try await client.get(path, as: PeerInfo.self).online ? nil : "it does not answer"
        },
        WaitCondition(.peer, "offline") { client, path in
            try await client.get(path, as: PeerInfo.self).online ? "it answers" : nil
        },
        WaitCondition(.cluster, "writable") { client, path in
            let cluster = try await client.get(path, as: ClusterInfo.self)
            return cluster.isWritable ? nil : cluster.store
        },
        WaitCondition(.cluster, "healthy") { client, _ in
            try await client.get("/v1/doctor", as: DoctorInfo.self).findings.first.map {
                "\($0.code): \($0.why)"
            }
        },
    ]

    private static func volume(is wanted: VolumeInfo.State) -> WaitCondition {
        WaitCondition(.volume, wanted.rawValue.lowercased()) { client, path in
            let state = try await client.get(path, as: VolumeInfo.self).state
            return state == wanted ? nil : "it is \(state.rawValue.lowercased())"
        }
    }
}
