import Feature

extension NodePart {
    static let brickDetails = NodePart(handlers: BrickDetailHandlers.all)
}
