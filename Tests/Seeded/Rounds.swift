import Glibc

/// Returns the number of rounds for a slow test: `long` with `LONG_UNIT_TESTS=1`, else `short`.
public func rounds<Count: BinaryInteger>(_ short: Count, long: Count) -> Count {
    getenv("LONG_UNIT_TESTS").map { String(cString: $0) } == "1" ? long : short
}
