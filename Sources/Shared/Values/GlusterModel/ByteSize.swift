/// Parses and formats human-readable sizes. Units are powers of 1024, as in GlusterFS.
public enum ByteSize {
    /// `10GB`, `1.5 tib`, `500m`; nil if the text is not a size.
    public static func bytes(_ text: String) -> Double? {
        let plain = text.filter { !$0.isWhitespace }.uppercased()
        let number = plain.prefix { $0.isNumber || $0 == "." }
        return bytes(number: number, unit: plain.dropFirst(number.count))
    }

    /// Like ``bytes(_:)``, for a size that is already split. `unit` must be in upper case.
    public static func bytes(number: Substring, unit: Substring) -> Double? {
        var unit = unit
        if unit.hasSuffix("B") { unit = unit.dropLast() }
        if unit.hasSuffix("I") { unit = unit.dropLast() }
        let power = ["", "K", "M", "G", "T", "P"].firstIndex { $0 == unit }
        guard let power, let value = Double(number), value.isFinite, value >= 0 else { return nil }
        return value * Double(Int64(1) << (10 * power))
    }

    /// `1.5 GiB`.
    public static func text(_ count: UInt64) -> String {
        let units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"]
        var value = Double(count)
        var unit = 0
        while value >= 1_024, unit < units.count - 1 {
            value /= 1_024
            unit += 1
        }
        let tenths = Int((value * 10).rounded())
        return unit == 0 ? "\(count) B" : "\(tenths / 10).\(tenths % 10) \(units[unit])"
    }
}
