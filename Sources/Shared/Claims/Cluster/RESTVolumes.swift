package import FeatureAPI
import Formats
import GD2Client
import GD2Error
import GlusterModel
import HostSystem
package import RESTAPI
import Synchronization

/// The REST API of a cluster, reached through the first of several nodes that responds.
package final class RESTVolumes: VolumeAPI {
    package static let localEndpoint = APIClient.localEndpoint
    /// Descriptions of the settings that both plugins have.
    package static let meanings = [
        "endpoints":
            "Addresses of gd2's REST API, as https://HOST:24007 or unix:/PATH. If one is "
            + "unreachable, the next is used.",
        "token-file":
            "File that contains the API token of a user with the provisioner role. The file is "
            + "reread for each request. Not needed when connecting as root over a Unix socket.",
        "ca-file":
            "PEM file with the CA certificates used to verify the endpoints (see glustercli "
            + "cluster https-ca). The file is reread for each request. "
            + "If empty, the system's CAs are used.",
        "volume-prefix":
            "Prefix for the names of the volumes, snapshots and directories that the plugin "
            + "creates.",
        "servers":
            "Volfile servers to use when mounting a volume, in addition to its bricks' hosts.",
    ]

    private let endpoints: [String]
    private let tokenFile: String
    private let trust: APIClient.Trust
    /// The index of the endpoint that responded last.
    private let preferred = Mutex(0)

    package init(endpoints: [String], tokenFile: String, caFile: String) {
        self.endpoints = endpoints
        self.tokenFile = tokenFile
        trust = caFile.isEmpty ? .system : .authority(caFile)
    }

    /// Returns one message for each invalid setting.
    package func problems() -> [String] {
        guard !endpoints.isEmpty else {
            return ["the \"endpoints\" setting must contain at least one address"]
        }
        return endpoints.compactMap { endpoint in
            guard !endpoint.hasPrefix("http://") else {
                return "invalid endpoint \"\(endpoint)\": HTTP would expose the token; use https://"
            }
            guard endpoint.hasPrefix("unix:") || !tokenFile.isEmpty else {
                return "endpoint \(endpoint) requires an API token; provide one with the "
                    + "token-file setting"
            }
            do { _ = try client(endpoint) } catch { return "\(error)" }
            return nil
        }
    }

    package func volume(currentlyNamed name: String, isFresh: Bool) async throws -> VolumeInfo? {
        try await call { client in
            if !isFresh, let found = try await Self.ifFound({ try await client.volume(name) }) {
                return found
            }
            // Reads come from a mirror, which can be outdated. A dry run waits for a current one.
            let edit = try API.editVolume(name, body: VolEditReq(metadata: [:], deletes: false))
            _ = try await Self.ifFound {
                try await client.send(edit.query(dryRunParameter, "true"))
            }
            if let found = try await Self.ifFound({ try await client.volume(name) }) {
                return found
            }
            // A misconfigured proxy responds with 404, too.
            _ = try await client.get(API.getVersion())
            return nil
        }
    }

    package func volumes(withKey key: String?, isComplete: Bool) async throws -> [VolumeInfo] {
        let query = API.volumeList().query("key", key).query("complete", isComplete ? "true" : nil)
        return try await call { try await $0.get(query) }
    }

    /// Older versions of gd2 have no such route, and deletions must keep working with them.
    package func exports(ofVolume id: String) async throws -> [ExportedPath] {
        let found: [ExportedPath]? = try await call { client in
            try await Self.ifFound { try await client.get(API.volumeExportedPaths(id)) }
        }
        return found ?? []
    }

    package func limitedPaths(ofVolume id: String) async throws -> [String] {
        let limits: [DirectoryUsage] = try await call {
            try await $0.get(API.quotaList(id).query("show", "paths"))
        }
        return limits.map(\.path)
    }

    package func quotaCrawls(ofVolume id: String) async throws -> [BrickCrawl] {
        let status: QuotaStatus = try await call { try await $0.get(API.quotaStatus(id)) }
        return status.bricks
    }

    /// Older versions of gd2 deny this to a provisioner, and listings must keep working with them.
    package func migration(ofVolume id: String) async throws -> RebalanceStatus? {
        do {
            return try await call { try await $0.get(API.rebalanceStatus(id)) }
        } catch let error as GD2Error where [.notFound, .notAllowed].contains(error.code) {
            return nil
        }
    }

    package func snapshot(_ name: String) async throws -> SnapInfo? {
        try await call { client in
            try await Self.ifFound { try await client.get(API.snapshotInfo(name)) }
        }
    }

    package func snapshots(of volume: String?) async throws -> [SnapInfo] {
        try await call { try await $0.get(API.snapshotListAll().query("volume", volume)) }
            .flatMap(\.snapshots)
    }

    package func health(of volume: String?) async throws -> [VolumeHealthInfo] {
        try await call { try await $0.get(API.volumeHealth().query("volume", volume)) }
    }

    package func capacity(for request: VolCreateReq, bricks: Int, dataBricks: Int) async throws
        -> CapacityInfo
    {
        let query = API.volumeCapacity().query("volume", request.name)
            .query("bricks", "\(bricks)").query("data-bricks", "\(dataBricks)")
            .query("provisioner", request.provisioner)
            .query("device-tags", request.deviceTags?.joined(separator: ","))
            .query("zones", request.limitZones?.joined(separator: ","))
            .query("snapshot", request.snapshot.map { "\($0)" })
        return try await call { try await $0.get(query) }
    }

    package func apply(_ change: ClusterChange) async throws {
        try await call { try await Self.send(change, with: $0) }
    }

    private static func send(_ change: ClusterChange, with client: APIClient) async throws {
        switch change {
        case .create(let request): try await client.send(API.volumeCreate(body: request))
        case .clone(let snapshot, let request):
            try await client.send(API.snapshotClone(snapshot, body: request))
        case .start(let id): try await client.send(API.volumeStart(id, body: nil))
        case .stop(let id): try await client.send(API.volumeStop(id, body: nil))
        case .delete(let id): try await client.send(API.volumeDelete(id))
        case .grow(let id, let bytes): try await grow(id, to: bytes, with: client)
        case .setMetadata(let id, let metadata):
            let request = VolEditReq(metadata: metadata, deletes: false)
            try await client.send(API.editVolume(id, body: request))
        case .setOptions(let id, let options):
            try await client.send(API.volumeOptions(id, body: VolOptionReq(options: options)))
        case .enableQuota(let id): try await client.send(API.quotaEnable(id))
        case .setLimit(let id, let path, let bytes):
            let request = QuotaLimitReq(path: path, size: "\(bytes)")
            try await client.send(API.quotaLimit(id, body: request))
        case .removeLimit(let id, let path):
            try await client.send(API.quotaRemove(id).query("path", path))
        case .createSnapshot(let request): try await client.send(API.snapshotCreate(body: request))
        case .deleteSnapshot(let name): try await client.send(API.snapshotDelete(name))
        }
    }

    /// The API adds bytes, so `If-Match` keeps a repeated request from adding them twice.
    private static func grow(_ id: String, to bytes: UInt64, with client: APIClient) async throws {
        let response = try await client.send(API.volumeInfo(id))
        guard let capacity = try response.value.capacity, let tag = response.headers["etag"] else {
            throw ClaimError(.refused, "cannot grow volume \(id): it was not created with --size")
        }
        guard capacity < bytes else { return }
        var (client, request) = (client, VolExpandReq(bricks: []))
        client.ifMatch = tag
        request.size = bytes - capacity
        try await client.send(API.volumeExpand(id, body: request))
    }

    private func call<Value>(_ body: (APIClient) async throws -> Value) async throws -> Value {
        let first = preferred.withLock { $0 }
        var failures: [String] = []
        for index in endpoints.indices.map({ ($0 + first) % endpoints.count }) {
            do {
                let value = try await body(client(endpoints[index]))
                preferred.withLock { $0 = index }
                return value
            } catch let error as GD2Error where [.unavailable, .timedOut].contains(error.code) {
                try Task.checkCancellation()
                if !failures.contains(error.message) { failures.append(error.message) }
            }
        }
        throw ClaimError(.unavailable, failures.joined(separator: "; "))
    }

    private func client(_ endpoint: String) throws -> APIClient {
        var credentials = APIClient.Credentials.none
        if !tokenFile.isEmpty {
            let bytes = try DurableFile.read(tokenFile, atMost: Limits.secretBytes)
            let token = SecretText.token(in: bytes ?? [])
            guard !token.isEmpty else {
                throw ClaimError(.unavailable, "token-file \(tokenFile) is missing or empty")
            }
            credentials = .token(token)
        }
        var client = try APIClient(
            endpoint: endpoint, credentials: credentials, trust: trust, timeout: Limits.requestTime)
        client.caSetting = "the ca-file setting"
        return client
    }

    private static func ifFound<Value>(_ body: () async throws -> Value) async throws -> Value? {
        do { return try await body() } catch let error as GD2Error where error.code == .notFound {
            // Older versions of gd2 report a rename only in the text.
            guard error.fields[VolumeInfo.renamedField] == nil,
                !error.message.contains(" was renamed to ")
            else { throw error }
            return nil
        }
    }
}
