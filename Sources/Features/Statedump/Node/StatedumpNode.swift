import Feature

extension NodePart {
    static let statedump = NodePart(handlers: StatedumpHandlers.all + [LogRotator.handler])
}
