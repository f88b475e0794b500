import Formats
import VolumeOptions

extension GraphBuilder {
    /// The positions for debug xlators in a brick graph. Maps xlator types to `debug.*` values.
    static let brickDebugPositions = Dictionary(
        uniqueKeysWithValues: OptionTable.debugPositions.filter { $0 != "client" }.map {
            switch $0 {
            case "posix": ("storage/posix", $0)
            case "io-threads": ("performance/io-threads", $0)
            default: ("features/\($0)", $0)
            }
        })

    /// If any of the three options names `position`, adds all three xlators there unless they are
    /// off, as glusterd does.
    mutating func addDebug(at position: String) {
        let keys = ["debug.trace", "debug.error-gen", "debug.delay-gen"]
        guard keys.contains(where: { set($0) == position }) else { return }
        for key in keys {
            guard let value = set(key), value != "off" else { continue }
            stack("debug/" + key.dropFirst("debug.".count))
        }
    }
}
