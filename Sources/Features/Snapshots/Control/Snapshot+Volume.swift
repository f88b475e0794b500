import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

extension Snapshot {
    /// Of the volume that serves it while it is active.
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
            throw GD2Error(.internal, "the snapshot cannot be written: \(error)")
        }
    }

    /// The rules of volume names, since the snapshot is a volume too.
    static func name(
        _ text: String, of what: String = "snapshot"
    ) throws(GD2Error) -> VolumeName {
        do { return try VolumeName(validating: text) } catch {
            let why =
                switch error {
                case .empty: "a \(what) needs a name"
                case .badCharacter: "\(what) name \"\(text.prefix(100))\" is not possible"
                case .tooLong: "the \(what)'s name is too long"
                case .reserved: "\(what) name \"\(text)\" is reserved"
                }
            throw GD2Error(
                .invalid,
                "\(why): use up to \(VolumeName.bytesMax) letters, digits, - and _")
        }
    }
}
