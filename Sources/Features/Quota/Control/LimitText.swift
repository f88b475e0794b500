import BrickFormat
import FeatureAPI
import GD2Error
import GlusterModel

/// Parses the paths, sizes and percentages in quota requests.
enum LimitText {
    /// The longest path that GlusterFS accepts.
    private static let pathBytesMax = 4_095

    /// Returns the path from the volume's root, without a trailing slash.
    static func path(_ text: String) throws(GD2Error) -> String {
        guard text.hasPrefix("/") else {
            throw GD2Error(
                .invalid, "invalid path \"\(text)\": it must start with /, the root of the volume")
        }
        let parts = text.split(separator: "/")
        guard !parts.contains(".."), !parts.contains("."), !text.utf8.contains(0),
            text.utf8.count <= pathBytesMax
        else {
            throw GD2Error(
                .invalid,
                "invalid path \"\(text.prefix(200))\": "
                    + "expected at most \(pathBytesMax) bytes, without \".\" or \"..\" components"
            )
        }
        return "/" + parts.joined(separator: "/")
    }

    static func size(_ text: String) throws(GD2Error) -> Int64 {
        guard let bytes = ByteSize.bytes(text) else {
            throw GD2Error(
                .invalid,
                "invalid size \"\(text.prefix(50))\": expected a value such as 500MB, 10GB or 1.5TB"
            )
        }
        guard bytes >= 1, bytes < 0x1p63 else {
            throw GD2Error(.invalid, "size limit \(text.prefix(50)) is out of range")
        }
        return Int64(bytes)
    }

    static func percent(_ text: String) throws(GD2Error) -> Int {
        let plain = text.filter { !$0.isWhitespace }
        let digits = plain.hasSuffix("%") ? String(plain.dropLast()) : plain
        // GlusterFS stores only whole percentages.
        guard let value = Double(digits), (0...100).contains(value) else {
            throw GD2Error(
                .invalid, "soft limit \"\(text.prefix(50))\" is not a percentage from 0 to 100")
        }
        return Int(value)
    }
}

extension QuotaLimits {
    /// Merges the requested limits into the existing ones.
    mutating func take(_ request: QuotaLimitReq) throws(GD2Error) {
        var softPercent: Int?
        if let text = request.softPercent { softPercent = try LimitText.percent(text) }
        if let text = request.size {
            size = Limit(
                hard: try LimitText.size(text), softPercent: softPercent ?? size?.softPercent)
        }
        if let count = request.objects {
            guard count > 0 else {
                throw GD2Error(.invalid, "invalid file limit \(count): it must be at least 1")
            }
            objects = Limit(hard: count, softPercent: softPercent ?? objects?.softPercent)
        }
    }
}
