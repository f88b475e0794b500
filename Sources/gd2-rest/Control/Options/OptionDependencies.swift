import GD2Error
import GlusterModel
import VolumeOptions

/// The options that a volume's files or features depend on.
struct OptionDependencies {
    private static let shard = "features.shard"
    private static let ioUring = "storage.linux-io_uring"
    private static let quota = "features.quota"
    private static let quotaInStatfs = "features.quota-deem-statfs"
    private static let simpleQuotaOff = "feature.simple-quota-pass-through"
    private static let simpleQuotaBackend = "feature.simple-quota.use-backend"

    let volume: Volume
    /// By key, the reason why a feature needs the option on.
    let required: [String: String]

    /// The value that a reset restores in place of the default, if there is one.
    func valueAfterReset(of key: String) -> String? {
        key == Self.quotaInStatfs && survivesReset(key) ? "on" : nil
    }

    /// True if resetting all options keeps this option, even with `force`.
    func survivesReset(_ key: String) -> Bool {
        // glusterd keeps the last one too (glusterd-utils.c, `glusterd_enable_default_options`).
        required[key] != nil || key == Self.shard && mayHaveShards
            || key == Self.quotaInStatfs && Self.isOn(volume.options[Self.quota])
            || key == Self.ioUring && volume.head.state == .started
            || [Self.simpleQuotaOff, Self.simpleQuotaBackend].contains(key) && hasSimpleQuota
    }

    /// Throws if `after` turns off an option that is needed.
    func check(_ after: [String: String], isForced: Bool) throws(GD2Error) {
        let turnsOff = { (key: String) in Self.isOn(volume.options[key]) && !Self.isOn(after[key]) }
        if let (key, reason) = required.filter({ turnsOff($0.key) }).min(by: { $0.key < $1.key }) {
            throw GD2Error(.conflict, "cannot turn off \(key) on volume \(volume.name): \(reason)")
        }
        // GlusterFS frees the ring but keeps using it (posix-io-uring.c, `posix_io_uring_off`).
        if volume.head.state == .started, turnsOff(Self.ioUring) {
            throw GD2Error(
                .conflict,
                "cannot turn off \(Self.ioUring) on volume \(volume.name): running bricks could "
                    + "crash; stop the volume first")
        }
        guard mayHaveShards, turnsOff(Self.shard), !isForced else { return }
        throw GD2Error(
            .conflict,
            "cannot turn off \(Self.shard) on volume \(volume.name): every sharded file would be "
                + "truncated to its first block; if the volume has no sharded files, "
                + "run glustercli volume reset \(volume.name) \(Self.shard) --force"
        )
    }

    private var mayHaveShards: Bool {
        volume.head.state != .created && Self.isOn(volume.options[Self.shard])
    }

    private var hasSimpleQuota: Bool {
        volume.options[Self.simpleQuotaOff].flatMap(OptionKind.bool) == false
    }

    private static func isOn(_ value: String?) -> Bool { value.flatMap(OptionKind.bool) == true }
}
