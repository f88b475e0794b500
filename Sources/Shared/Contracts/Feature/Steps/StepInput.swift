import FoundationEssentials
public import GD2Error
public import GlusterModel
public import Transaction

extension JSONValue {
    /// Encodes step-specific arguments for ``Step/input``.
    public init(encoding value: some Encodable) throws {
        self = try JSONDecoder().decode(JSONValue.self, from: JSONEncoder().encode(value))
    }
}

extension Step {
    /// Decodes the step-specific arguments. Throws `invalid` if they are missing or of another
    /// type.
    public func input<Input: Decodable>(as type: Input.Type) throws(GD2Error) -> Input {
        do {
            return try JSONDecoder().decode(type, from: JSONEncoder().encode(input))
        } catch {
            throw GD2Error(
                .invalid, "cannot decode the arguments of job step \(name.rawValue): \(error)")
        }
    }
}
