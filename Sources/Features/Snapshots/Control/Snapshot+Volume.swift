import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

extension Snapshot {
    /// The name of the hidden volume that serves the snapshot while it is active.
    var servingName: String { "\(id)".filter { $0 != "-" } }

    /// The snapshot as a volume, whose bricks are the copies.
    func volume(named name: VolumeName) throws(BrickPathError) -> Volume {
        var volume = volume
        volume.head.id = id
        volume.head.name = name
        volume.head.state = .created
        volume.topology.bricks = try topology.bricks.map { brick throws(BrickPathError) in
            var copy = brick
            copy.path = try BrickPath(
                validating: brick.copyPath(of: id, on: disks?[brick.index]))
            return copy
        }
        return volume
    }

    func encoded() throws(GD2Error) -> [UInt8] {
        do { return Array(try JSONEncoder().encode(self)) } catch {
            throw GD2Error(.internal, "cannot encode the snapshot: \(error)")
        }
    }

    /// Validates a name with the rules for volume names, because a snapshot is also a volume.
    static func name(
        _ text: String, of what: String = "snapshot"
    ) throws(GD2Error) -> VolumeName {
        do { return try VolumeName(validating: text) } catch {
            let why =
                switch error {
                case .empty: "the \(what) name is empty"
                case .badCharacter: "invalid \(what) name \"\(text.prefix(100))\""
                case .tooLong: "the \(what) name is too long"
                case .reserved: "\(what) name \"\(text)\" is reserved"
                }
            throw GD2Error(
                .invalid,
                "\(why); use up to \(VolumeName.bytesMax) letters, digits, - and _")
        }
    }
}
