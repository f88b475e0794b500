import FoundationEssentials
import HostSystem

/// What a node has read from its disks. It is kept in a file, because a dead or sleeping disk
/// cannot be queried again, and another disk may have its name after a reboot.
struct DiskMemory: Equatable, Sendable, Codable {
    struct Place: Equatable, Sendable, Codable {
        var mountPoint: String
        /// The models and serial numbers. A virtual disk may have neither.
        var disk: String?
    }

    /// See ``DiskSite/keys``.
    var places: [String: Place] = [:]
    var smart: [SmartResult] = []

    /// The contents of a missing or damaged file are read from the disks again.
    static func load(from directory: String) -> DiskMemory {
        let bytes = try? DurableFile.read(directory + "/disks", atMost: DiskLimits.fileBytesMax)
        return bytes.flatMap { try? JSONDecoder().decode(DiskMemory.self, from: Data($0)) }
            ?? DiskMemory()
    }

    func save(in directory: String) throws {
        try DurableFile.replace(directory + "/disks", with: Array(JSONEncoder().encode(self)))
    }
}
