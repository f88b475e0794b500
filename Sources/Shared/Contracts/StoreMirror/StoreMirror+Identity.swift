public import StoreAPI

extension StoreMirror {
    /// Returns the store's identity. Queries the store only if the view is stale.
    public func identity(of store: any KeyValueStore) async throws -> StoreIdentity {
        let view = view
        if view.freshness == .current, let identity = view.identity { return identity }
        return try await store.identity()
    }
}
