import Claims
import GlusterModel

/// The options of `docker volume create`.
enum VolumeSpec: Equatable {
    case claim(SizeRange, ClaimParameters)
    /// A volume that is used as it is. `servers` is empty unless the options name some.
    case existing(ClaimHandle, servers: [String])

    init(_ typed: [String: String], defaults: [String: String]) throws(ClaimError) {
        var options = try ClaimParameters.normalized(typed)
        if let volume = options.removeValue(forKey: "volume") {
            let servers = ClaimParameters.list(options.removeValue(forKey: "servers") ?? "")
            guard let handle = ClaimHandle(volume), case .existing = handle else {
                throw ClaimError(
                    .invalid, "invalid volume \"\(volume)\": expected NAME or NAME/PATH")
            }
            if let key = options.keys.min() {
                throw ClaimError(
                    .invalid,
                    "option \(key) cannot be combined with option \"volume\", "
                        + "which selects an existing GlusterFS volume")
            }
            self = .existing(handle, servers: try MountSource.servers(servers))
            return
        }
        // A pool and a layout are mutually exclusive, so either one replaces the defaults for both.
        let placement = ["pool"] + ClaimParameters.volumeKeys
        let isPlaced = placement.contains { options[$0] != nil }
        let kept = try ClaimParameters.normalized(defaults).filter {
            !isPlaced || !placement.contains($0.key)
        }
        options.merge(kept) { own, _ in own }
        let size = try Self.size(options.removeValue(forKey: "size"))
        self = .claim(size, try ClaimParameters(options, otherKeys: ["size", "volume"]))
    }

    private static func size(_ text: String?) throws(ClaimError) -> SizeRange {
        guard let text else { return SizeRange(least: 0) }
        // A small number without a unit was probably meant as GiB, so reject it.
        guard let bytes = ByteSize.bytes(text), (0x1p20..<0x1p63).contains(bytes) else {
            throw ClaimError(
                .invalid, "invalid size \"\(text)\": expected at least 1M, such as 500M or 10G")
        }
        return SizeRange(least: UInt64(bytes))
    }
}
