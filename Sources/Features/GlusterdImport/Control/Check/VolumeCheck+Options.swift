import FeatureModel
import RESTAPI

extension VolumeCheck {
    /// Name fragments of options that restrict access, protect files or control file storage.
    private static let protective = [
        "auth.", "ssl", "squash", "server.anon", "read-only", "worm", "retention", "auto-commit",
        "shard", "trash", "bitrot", "quota", "quorum", "changelog.", "geo-replication.", "acl",
        "selinux", "storage.reserve", "min-free", "durability", "mandatory-locking", "encryption",
        "cloudsync", "dht-xattr-name", "hash-regex", "user.xlator.",
    ]
    private static let protectiveWhenOff = [
        "feature.simple-quota-pass-through", "cluster.rmdir-optimize",
    ]

    /// `dropped` has the reason for each option that gd2 does not accept.
    func findings(forDropped dropped: [String: String]) -> [FindingInfo] {
        let sorted = dropped.sorted { $0.key < $1.key }
        let errors = sorted.filter { protects($0.key) }.map { key, reason in
            finding(
                .protectionLost,
                "the import would drop an option that protects the volume's files: \(reason)",
                next: "check and correct the value, or reset the option if you do not need it",
                "gluster volume get \(name) \(key)")
        }
        let others = sorted.filter { !protects($0.key) }.map(\.value)
        guard !others.isEmpty else { return errors }
        return errors + [
            finding(
                .optionsLeft,
                "some of the volume's options cannot be imported: "
                    + others.joined(separator: "; "),
                next: "check whether the volume needs these options", "gluster volume info \(name)",
                isError: false)
        ]
    }

    /// Names the options that `InheritedSessions` drops. gd2 chooses the active workers itself, so
    /// it needs no meta volume.
    func finding(forOptionsOf session: LegacySession) -> FindingInfo? {
        let dropped = session.options.filter { key, value in
            !key.replacing("_", with: "-").contains("meta-volume")
                && (try? GeoOption.changed([:], by: [key: value])) == nil
        }
        guard !dropped.isEmpty else { return nil }
        return finding(
            .sessionOptionsLeft,
            "the import will drop these options from the geo-replication session to "
                + "\(session.remote): "
                + dropped.keys.sorted().joined(separator: ", "),
            next: "check whether the session needs these options",
            "gluster volume geo-replication \(name) \(session.remote) config", isError: false)
    }

    /// False if the option is not set.
    func isOff(_ key: String) -> Bool {
        ["off", "no", "false", "disable", "0"].contains(record.values[key]?.lowercased())
    }

    private func protects(_ key: String) -> Bool {
        let isOff = self.isOff(key)
        if Self.protectiveWhenOff.contains(key) { return isOff }
        return !isOff && !key.hasPrefix("nfs.") && Self.protective.contains { key.contains($0) }
    }
}
