import GlusterModel

extension [Volume] {
    /// Sorts the indexes, because a `Volume` is expensive to copy.
    func sortedByName() -> [Volume] {
        let names = map(\.name)
        return indices.sorted { names[$0] < names[$1] }.map { self[$0] }
    }
}
