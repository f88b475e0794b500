package import Feature
package import GlusterModel

extension Feature {
    /// Implements `peer replace`.
    package static let nodeReplacement = Feature(name: "node-replacement")
}

package enum NodeReplacementCalls {
    /// Mounts the brick if its storage exists. Returns the bytes of the brick ID on the disk, which
    /// are empty if the directory has none.
    package static let identify = NodeAction<Brick, [UInt8]>("node-replacement.identify")
    /// Creates an empty brick for the shared storage volume, if the node's brick is missing.
    package static let recreateSharedBrick = NodeAction<VolumeID, Bool>(
        "node-replacement.recreate-shared-brick")
}
