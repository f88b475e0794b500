import GD2Error

/// Parses metadata from `key=value` arguments.
enum Pairs {
    static func parse(_ arguments: [String]) throws(GD2Error) -> [String: String] {
        var pairs: [String: String] = [:]
        for word in arguments {
            guard let separator = word.firstIndex(of: "="), separator > word.startIndex else {
                throw GD2Error(.invalid, "metadata \"\(word)\" must have the form KEY=VALUE")
            }
            let key = String(word[..<separator])
            let value = String(word[word.index(after: separator)...])
            guard pairs.updateValue(value, forKey: key) == nil else {
                throw GD2Error(.invalid, "metadata key \(key) is specified more than once")
            }
        }
        return pairs
    }
}
