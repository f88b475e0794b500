package import GlusterModel

/// The input of a `SpacePlan`: the limit of each chosen device, by its key.
package enum SpaceInput {
    package static func encode(_ devices: [Device]) -> JSONValue {
        let limits = devices.map { ($0.key, JSONValue.string("\($0.limit)")) }
        return .object(Dictionary(limits) { first, _ in first })
    }

    /// Returns the total size that the bricks on `brick`'s device may have.
    package static func limit(of brick: Brick, in input: JSONValue?) -> UInt64? {
        guard case .object(let limits) = input,
            case .string(let text) = limits[brick.deviceKey ?? ""]
        else { return nil }
        return UInt64(text)
    }
}
