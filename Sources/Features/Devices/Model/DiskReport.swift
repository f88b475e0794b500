package import GlusterModel

/// What a node has found out about its disks.
package struct DiskReport: Hashable, Sendable, Codable {
    /// A file system that holds bricks without a device, and cannot be written.
    package struct Failure: Hashable, Sendable, Codable {
        package var mountPoint: String
        package var bricks: Set<BrickID>
        package var problem: String
        /// The models and serial numbers, from when the file system last worked.
        package var disk: String?

        package init(mountPoint: String, bricks: Set<BrickID>, problem: String, disk: String?) {
            (self.mountPoint, self.bricks) = (mountPoint, bricks)
            (self.problem, self.disk) = (problem, disk)
        }
    }

    package var failures: [Failure] = []
    /// The bricks whose disks have not finished their first probe.
    package var unchecked: Set<BrickID> = []
    /// Why each failing disk predicts its failure, by model and serial number.
    package var predictions: [String: String] = [:]

    package init() {}
}
