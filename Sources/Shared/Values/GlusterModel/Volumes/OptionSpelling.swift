/// How a value was typed, where it is stored otherwise: `enable` for `on`. glusterd shows values as
/// they were typed, and Ansible sets those again that it finds spelt differently.
public struct OptionSpelling: Hashable, Sendable, Codable {
    /// What it stands for. An older version may change the option and leave the spelling behind.
    public var value: String
    public var typed: String
}

extension Volume {
    /// The options whose values were typed otherwise than they are stored, as they were typed.
    public var typedOptions: [String: String] {
        spellings.filter { options[$0.key] == $0.value.value }.mapValues(\.typed)
    }

    /// All options, as glusterd shows them.
    public var optionsAsTyped: [String: String] { options.merging(typedOptions) { $1 } }

    /// Notes how the options in `typed` got the values that they have now.
    public mutating func noteSpellings(_ typed: [String: String]) {
        for (key, text) in typed {
            spellings[key] = options[key].flatMap {
                $0 == text ? nil : OptionSpelling(value: $0, typed: text)
            }
        }
        spellings = spellings.filter { options[$0.key] == $0.value.value }
    }
}
