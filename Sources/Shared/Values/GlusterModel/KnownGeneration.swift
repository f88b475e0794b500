/// The generation of a volume's topology according to a node's view of the store.
public struct KnownGeneration: Hashable, Sendable {
    public var epoch: Epoch
    /// The revision of the whole view. It increases within an epoch.
    public var revision: Int64
    /// Whether the view is currently in sync with the store.
    public var isCurrent: Bool
    /// Nil if the view does not contain the volume.
    public var generation: Int?

    public init(epoch: Epoch, revision: Int64, isCurrent: Bool, generation: Int?) {
        self.epoch = epoch
        self.revision = revision
        self.isCurrent = isCurrent
        self.generation = generation
    }
}
