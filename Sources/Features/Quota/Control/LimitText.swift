import BrickFormat
import FeatureAPI
import GD2Error
import GlusterModel

/// What somebody typed, as it is meant.
enum LimitText {
    /// GlusterFS takes paths of that length.
    private static let pathBytesMax = 4_095

    /// From the volume's root, without a slash at the end.
    static func path(_ text: String) throws(GD2Error) -> String {
        guard text.hasPrefix("/") else {
            throw GD2Error(
                .invalid, "path \"\(text)\" does not begin with /, the root of the volume")
        }
        let parts = text.split(separator: "/")
        guard !parts.contains(".."), !parts.contains("."), !text.utf8.contains(0),
            text.utf8.count <= pathBytesMax
        else {
            throw GD2Error(
                .invalid,
                "path \"\(text.prefix(200))\" is not possible: it has . or .. in it, or more than "
                    + "\(pathBytesMax) bytes")
        }
        return "/" + parts.joined(separator: "/")
    }

    static func size(_ text: String) throws(GD2Error) -> Int64 {
        guard let bytes = ByteSize.bytes(text) else {
            throw GD2Error(
                .invalid, "\"\(text.prefix(50))\" is not a size: write it as 500MB, 10GB or 1.5TB")
        }
        guard bytes >= 1, bytes < 0x1p63 else {
            throw GD2Error(.invalid, "a limit of \(text.prefix(50)) is not possible")
        }
        return Int64(bytes)
    }

    static func percent(_ text: String) throws(GD2Error) -> Int {
        let plain = text.filter { !$0.isWhitespace }
        let digits = plain.hasSuffix("%") ? String(plain.dropLast()) : plain
        // GlusterFS keeps whole ones.
        guard let value = Double(digits), (0...100).contains(value) else {
            throw GD2Error(
                .invalid, "soft limit \"\(text.prefix(50))\" is not a percentage from 0 to 100")
        }
        return Int(value)
    }
}

extension QuotaLimits {
    /// Adds what is asked for to what there is.
    mutating func take(_ request: QuotaLimitReq) throws(GD2Error) {
        var softPercent: Int?
        if let text = request.softPercent { softPercent = try LimitText.percent(text) }
        if let text = request.size {
            size = Limit(
                hard: try LimitText.size(text), softPercent: softPercent ?? size?.softPercent)
        }
        if let count = request.objects {
            guard count > 0 else {
                throw GD2Error(.invalid, "a limit of \(count) files is not possible")
            }
            objects = Limit(hard: count, softPercent: softPercent ?? objects?.softPercent)
        }
    }
}
