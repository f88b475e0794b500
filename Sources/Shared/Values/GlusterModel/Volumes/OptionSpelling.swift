/// An option value as it was typed, if that differs from the stored value: `enable` for `on`.
/// glusterd shows values as they were typed, and Ansible sets an option again if the spelling
/// differs.
public struct OptionSpelling: Hashable, Sendable, Codable {
    /// The canonical value. An older version may change the option without updating the spelling.
    public var value: String
    public var typed: String
}

extension Volume {
    /// The typed values of the options whose spelling differs from the stored value.
    public var typedOptions: [String: String] { spellings.typedValues(of: options) }

    /// All options, as glusterd shows them.
    public var optionsAsTyped: [String: String] { options.merging(typedOptions) { $1 } }

    /// Records the spellings in `typed` for the current option values.
    public mutating func noteSpellings(_ typed: [String: String]) {
        spellings = spellings.noting(typed, of: options)
    }
}

extension [String: OptionSpelling] {
    /// The typed values that still apply to `options`.
    public func typedValues(of options: [String: String]) -> [String: String] {
        filter { options[$0.key] == $0.value.value }.mapValues(\.typed)
    }

    /// Returns the spellings that apply to `options`, including those in `typed`.
    public func noting(_ typed: [String: String], of options: [String: String]) -> Self {
        var spellings = self
        for (key, text) in typed {
            spellings[key] = options[key].flatMap {
                $0 == text ? nil : OptionSpelling(value: $0, typed: text)
            }
        }
        return spellings.filter { options[$0.key] == $0.value.value }
    }
}
