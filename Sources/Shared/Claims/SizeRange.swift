import GlusterModel

/// The sizes that a request accepts.
package struct SizeRange: Hashable, Sendable {
    /// 0 if the request has no size.
    package let least: UInt64
    private let most: UInt64

    package init(least: UInt64, most: UInt64? = nil) {
        self.least = least
        self.most = min(most ?? .max, Limits.claimBytesMax)
    }

    func contains(_ bytes: UInt64) -> Bool { least <= bytes && bytes <= most }

    /// Returns the smallest accepted size from `floor` up, in whole MiB if the range allows.
    func choose(atLeast floor: UInt64 = 1) throws(ClaimError) -> UInt64 {
        let bytes = max(least, floor)
        guard bytes <= most else {
            throw ClaimError(
                .outOfRange,
                "the volume needs at least \(ByteSize.text(bytes)), but the maximum size in the "
                    + "request is "
                    + ByteSize.text(most))
        }
        return min(most, (bytes + Limits.mebibyte - 1) / Limits.mebibyte * Limits.mebibyte)
    }

    /// Like ``choose(atLeast:)``, for an empty claim, which has a default size.
    func chooseForEmptyClaim(atLeast floor: UInt64 = 1) throws(ClaimError) -> UInt64 {
        try choose(atLeast: least == 0 ? max(floor, min(Limits.defaultBytes, most)) : floor)
    }
}
