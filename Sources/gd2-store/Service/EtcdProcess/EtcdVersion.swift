import Formats

/// An etcd version, such as `3.5.26`.
public struct EtcdVersion: Hashable, Sendable, Comparable, CustomStringConvertible {
    public var major: Int
    public var minor: Int
    public var patch: Int

    public init(_ major: Int, _ minor: Int, _ patch: Int) {
        (self.major, self.minor, self.patch) = (major, minor, patch)
    }

    /// Ignores suffixes, as in `3.6.0-rc.1` and Debian's `3.5.16+dfsg`.
    public init?(_ text: some StringProtocol) {
        let numbers = text.split(separator: ".", omittingEmptySubsequences: false).prefix(3)
            .map { Int($0.prefix { $0.isASCII && $0.isNumber }) }
        guard numbers.count == 3, let major = numbers[0], let minor = numbers[1],
            let patch = numbers[2]
        else { return nil }
        self.init(major, minor, patch)
    }

    /// Parses the output of `etcd --version`, which starts with a line like `etcd Version: 3.4.23`.
    public init?(output: String) {
        let line = output.nonEmptyLines.first { $0.contains("Version:") }
        guard let word = line?.split(separator: " ").last else { return nil }
        self.init(word)
    }

    public var description: String { "\(major).\(minor).\(patch)" }

    public static func < (one: Self, other: Self) -> Bool {
        (one.major, one.minor, one.patch) < (other.major, other.minor, other.patch)
    }
}
