public import RESTAPI

/// The most common reads. ``get(_:as:)`` and ``send(_:_:_:key:)`` reach every other route.
extension APIClient {
    public func volumes() async throws -> [VolumeInfo] {
        try await get("/v1/volumes", as: [VolumeInfo].self)
    }

    /// By its name or id.
    public func volume(_ name: String) async throws -> VolumeInfo {
        try await get(RoutePath.volume(name), as: VolumeInfo.self)
    }

    public func peers() async throws -> [PeerInfo] {
        try await get("/v1/peers", as: [PeerInfo].self)
    }
}
