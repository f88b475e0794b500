import Feature
import GD2Error
import VolumeOptions

/// Options of features, by key.
struct OwnedOptions: Sendable {
    private let options: [String: OwnedOption]

    init(_ features: [Feature]) {
        options = Dictionary(uniqueKeysWithValues: features.flatMap(\.options).map { ($0.key, $0) })
    }

    /// What each takes; nothing for those that are reserved.
    var words: [String: [String]] { options.mapValues(\.values) }

    /// `changes` without aliases.
    func resolved(_ changes: [String: String]) -> [String: String] {
        changes.reduce(into: [:]) { all, change in
            let key = options.values.first { $0.aliases[change.key] == $0.key }?.key ?? change.key
            all[key] = options[key]?.aliases[change.value.lowercased()] ?? change.value
        }
    }

    /// Whether only the feature's own command sets it.
    func isReserved(_ key: String) -> Bool { options[key]?.values.isEmpty == true }

    /// Throws, with the command to use, when one of `names` is reserved.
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
                "option \(key) can only be changed by its own command: glustercli \(command)")
        }
    }
}
