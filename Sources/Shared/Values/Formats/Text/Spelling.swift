extension String {
    /// Whether the edit distance between the strings is at most two.
    package func isSpelled(like other: String) -> Bool {
        let (a, b) = (Array(utf8), Array(other.utf8))
        guard abs(a.count - b.count) <= 2 else { return false }
        var row = Array(0...b.count)
        for (i, x) in a.enumerated() {
            var previous = row[0]
            row[0] = i + 1
            for (j, y) in b.enumerated() {
                let substituted = previous + (x == y ? 0 : 1)
                previous = row[j + 1]
                row[j + 1] = Swift.min(substituted, row[j] + 1, previous + 1)
            }
        }
        return row[b.count] <= 2
    }
}
