import CLIClient
import GD2Error
import RESTAPI

extension WaitCondition {
    static let all = ofVolumes + [healed] + ofNodes

    private static let ofVolumes = [
        volume(is: .started), volume(is: .stopped),
        WaitCondition(.volume, "online") { client, name in
            try await client.get(API.volumeBricksStatus(name)).first {
                $0.online != true
            }.map { "brick \($0.info.shownHost):\($0.info.path) is not online" }
        },
        WaitCondition(.volume, "deleted") { client, name in
            do { try await client.send(API.volumeInfo(name)) } catch let error as GD2Error
                where error.code == .notFound
            { return nil }
            return "it still exists"
        },
    ]

    private static let ofNodes = [
        WaitCondition(.peer, "online") { client, name in
            try await client.get(API.getPeer(name)).online ? nil : "it is unreachable"
        },
        WaitCondition(.peer, "offline") { client, name in
            try await client.get(API.getPeer(name)).online ? "it is still responding" : nil
        },
        WaitCondition(.cluster, "writable") { client, _ in
            let cluster = try await client.get(API.getCluster())
            return cluster.isWritable ? nil : cluster.store
        },
        WaitCondition(.cluster, "healthy") { client, _ in
            try await client.get(API.doctor()).findings.first.map {
                "\($0.code): \($0.why)"
            }
        },
    ]

    private static func volume(is wanted: VolumeInfo.State) -> WaitCondition {
        WaitCondition(.volume, wanted.rawValue.lowercased()) { client, name in
            let state = try await client.volume(name).state
            return state == wanted ? nil : "it is \(state.rawValue.lowercased())"
        }
    }
}
