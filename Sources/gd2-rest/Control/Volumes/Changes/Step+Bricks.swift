import GD2Error
import GlusterModel
import Transaction

extension Step {
    /// Returns one step for each node that hosts any of `bricks`.
    static func perNode(
        _ name: StepName, _ bricks: [Brick], _ volume: Volume, _ flags: BrickFlags = BrickFlags(),
        _ input: JSONValue? = nil
    ) -> [Step] {
        Dictionary(grouping: bricks, by: \.peer).sorted { $0.key < $1.key }.map { peer, own in
            Step(
                name: name, peer: peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: own, flags: flags), input: input)
        }
    }
}

extension BrickFlags {
    init(requested flags: [String: Bool]?, force: Bool?) throws {
        let given = flags ?? [:]
        let known = ["reuse-bricks", "allow-root-dir", "allow-mount-as-brick", "create-brick-dir"]
        if let unknown = given.keys.first(where: { !known.contains($0) }) {
            throw GD2Error(
                .invalid, "unknown flag \(unknown); valid flags: \(known.joined(separator: ", "))")
        }
        self.init(
            reuseBricks: given["reuse-bricks"] ?? false,
            allowRootDirectory: given["allow-root-dir"] ?? false,
            allowMountAsBrick: given["allow-mount-as-brick"] ?? false,
            createBrickDirectory: given["create-brick-dir"] ?? false,
            force: force ?? false)
    }
}
