import Formats
import GlusterModel
import RESTAPI
import VolumeOptions

/// The doctor's suggestion to give older and imported volumes the defaults of a new volume.
enum DefaultsNote {
    /// Returns one note for all volumes, with the command for the first by name.
    static func note(for volumes: some Sequence<Volume>) -> FindingInfo? {
        let older = volumes.filter {
            $0.head.snapshot == nil && !CreateOptions.suggestions(for: $0).isEmpty
        }.sorted { $0.name < $1.name }
        guard let first = older.first else { return nil }
        let names = older.prefix(Limits.volumesNamed).map { "\($0.name)" }.joined(separator: ", ")
        let more = older.count - Limits.volumesNamed
        let pairs = CreateOptions.suggestions(for: first).sorted { $0.key < $1.key }
            .map { "\($0.key) \($0.value)" }.joined(separator: " ")
        return FindingInfo(
            code: "OLD_DEFAULTS", severity: "note", kind: "cluster", name: nil,
            why: "\(older.count.counted("volume uses", "volumes use")) older default "
                + "options, which slow down failover or healing: "
                + "\(names)\(more > 0 ? " and \(more) more" : "")",
            next: "to apply the current defaults to \(first.name), run this command "
                + "and then remount the volume on each client",
            command: "glustercli volume set \(first.name) \(pairs)")
    }
}
