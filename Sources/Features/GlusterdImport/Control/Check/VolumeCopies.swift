import FeatureModel

/// The copies of one volume's configuration on all nodes, and which of them to keep.
struct VolumeCopies: Hashable, Sendable {
    /// The nodes with the copy to keep.
    private(set) var kept: [String] = []
    /// Nodes whose copy has the same version but different contents, grouped by copy. glusterd
    /// rejects such peers (glusterd-utils.c, `glusterd_compare_friend_volume`).
    private(set) var conflicts: [[String]] = []
    /// Nodes with an older copy.
    private(set) var behind: [String] = []
    /// Nodes without a copy, or with a damaged one.
    private(set) var without: [String] = []

    /// `copies` is keyed by node. The newest copy wins, and a tie goes to the copy on the most
    /// nodes.
    init(_ copies: [String: LegacyVolumeCopy?]) {
        let newest = copies.values.compactMap { $0?.digest == nil ? nil : $0?.version }.max()
        var byDigest: [String: [String]] = [:]
        for (node, copy) in copies.sorted(by: { $0.key < $1.key }) {
            guard let copy, let digest = copy.digest else {
                without.append(node)
                continue
            }
            if copy.version == newest {
                byDigest[digest, default: []].append(node)
            } else {
                behind.append(node)
            }
        }
        let groups = byDigest.values.sorted { ($1.count, $0[0]) < ($0.count, $1[0]) }
        kept = groups.first ?? []
        conflicts = Array(groups.dropFirst())
    }
}
