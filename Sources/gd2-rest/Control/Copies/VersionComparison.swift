import VolumeData

/// Compares the ``CopyReport/versions`` of two dispersed bricks over the rounds of a survey.
///
/// A write in progress causes a difference in one round, and a missed write causes one in every
/// round. A running heal, however, moves the difference from a directory to its children. Files
/// are therefore compared only once no directory is waiting to heal.
struct VersionComparison {
    private var directoryMatches = 0
    /// The buckets that have differed in every round since the directories matched.
    private var differences: Set<Int>?

    var isEqual: Bool { differences?.isEmpty == true }

    mutating func add(_ first: [UInt32], _ second: [UInt32]) {
        let buckets = Set(zip(first, second).enumerated().filter { $1.0 != $1.1 }.map(\.offset))
        if !buckets.contains(CopyReport.directoryBucket) { directoryMatches += 1 }
        // At the first match, one brick may have been read before the heal of the root indexed
        // its children, and the other one after that heal.
        if directoryMatches >= 2 { differences = differences?.intersection(buckets) ?? buckets }
    }
}
