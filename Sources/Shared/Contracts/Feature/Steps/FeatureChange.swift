public import GlusterModel
public import Transaction

/// Steps on nodes, and the store records that go with them. The change is atomic: if a step fails,
/// the nodes undo it, even if gd2-rest crashes meanwhile.
public struct FeatureChange: Sendable {
    /// The name in the journal and in the volume's job: `create-snapshot`.
    public var operation: String
    public var steps: [Step]
    /// As for ``VolumeCore/storeRecords(_:_:of:)``.
    public var records: [String: [UInt8]?]
    /// Names that the volume claims. Within a feature, each name belongs to at most one volume.
    public var taken: [String]
    /// Names that the volume releases.
    public var released: [String]
    /// Tasks that replace those of the same kind. The volume need not be started.
    public var tasks: [String: VolumeTask] = [:]

    public init(
        operation: String, steps: [Step], records: [String: [UInt8]?], taken: [String] = [],
        released: [String] = []
    ) {
        self.operation = operation
        self.steps = steps
        self.records = records
        self.taken = taken
        self.released = released
    }
}
