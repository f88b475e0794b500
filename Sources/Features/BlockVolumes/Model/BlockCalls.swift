package import Feature
package import GlusterModel
package import Transaction

/// The calls from gd2-rest to the nodes of a hosting volume.
package enum BlockCalls {
    /// Returns the node's ID if it can create images of the given format.
    package static let ready = NodeQuery<BlockImage.Format, PeerID>("block-volumes.ready")
    /// Whether the volume has no files. It can hold images that the store has no record of.
    package static let isEmpty = NodeQuery<VolumeID, Bool>("block-volumes.is-empty")
    /// The names of the images on the node's bricks of a volume.
    package static let images = NodeQuery<VolumeID, [String]>("block-volumes.images")
}

extension StepName {
    package static let createImage = StepName(rawValue: "block-volume-create")
    package static let deleteImage = StepName(rawValue: "block-volume-delete")
}
