@testable import FeatureNode

/// glusterd's files, which may be truncated or edited by hand.
enum GlusterdTarget {
    static func seeds() -> [[UInt8]] {
        [Array("type=2\ncount=2\nperformance.cache-size=32MB\nbrick-1=h2:-b\nbrick-0=h1:-b\n".utf8)]
    }

    static func run(_ bytes: [UInt8]) {
        let record = GlusterdRecord(parsing: bytes)
        precondition(record.lines.allSatisfy { !$0.key.isEmpty && !$0.value.isEmpty })
        precondition(record.numbered("brick-").count <= record.lines.count)
    }
}
