import Feature
import GD2Error
import VolumeOptions

/// The volume options that features own, by key.
struct OwnedOptions: Sendable {
    private let options: [String: OwnedOption]

    init(_ features: [Feature]) {
        options = Dictionary(uniqueKeysWithValues: features.flatMap(\.options).map { ($0.key, $0) })
    }

    /// The accepted values of each option. Empty for a reserved option.
    var keywords: [String: [String]] { options.mapValues(\.values) }

    /// Returns `changes` with aliases resolved.
    func resolved(_ changes: [String: String]) -> [String: String] {
        changes.reduce(into: [:]) { all, change in
            let key = options.values.first { $0.aliases[change.key] == $0.key }?.key ?? change.key
            all[key] = options[key]?.aliases[change.value.lowercased()] ?? change.value
        }
    }

    /// True if only the feature's own command may set the option.
    func isReserved(_ key: String) -> Bool { options[key]?.values.isEmpty == true }

    /// Throws if one of `names` is reserved. The error names the command to use.
    func refuse(
        _ names: [String], of volume: String, _ table: OptionTable
    ) throws(GD2Error) {
        for name in names {
            let key = (try? table.key(for: name)) ?? name
            guard let option = options[key], isReserved(key) else { continue }
            let command = option.command.split(separator: " ")
                .map { $0 == "NAME" ? volume : String($0) }.joined(separator: " ")
            throw GD2Error(
                .invalid,
                "cannot change option \(key) directly; use glustercli \(command)")
        }
    }
}
