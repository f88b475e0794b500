/// Time limits for the guard against outdated topologies.
public enum TopologyLimits {
    /// A view that was current this recently still counts as current, so that no client is refused
    /// during a store restart or an election.
    public static let grace: Duration = .seconds(10)
    /// A confirmation holds for this long.
    public static let confirmationKept: Duration = .seconds(10)
    /// Nodes that did not confirm a volume are queried again after this time.
    public static let askEvery: Duration = .seconds(1)
}
