public import RESTAPI

/// The most common reads. ``get(_:)`` and ``send(_:key:)`` reach every other route.
extension APIClient {
    public func volumes() async throws -> [VolumeInfo] {
        try await get(API.volumeList())
    }

    /// Returns the volume with this name or ID.
    public func volume(_ name: String) async throws -> VolumeInfo {
        try await get(API.volumeInfo(name))
    }

    public func peers() async throws -> [PeerInfo] {
        try await get(API.getPeers())
    }
}
