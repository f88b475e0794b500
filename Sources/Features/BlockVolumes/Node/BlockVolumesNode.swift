import Feature

extension NodePart {
    static let blockVolumes = NodePart(
        steps: [CreateImage(), DeleteImage()], handlers: BlockHandlers.all,
        mounted: [ImageFile.work, BlockHandlers.listing])
}
