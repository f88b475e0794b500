import Formats
import GlusterModel
import RESTAPI

/// The formats of the values that are not text.
enum Values {
    static var flag: Format<Bool> {
        let spellings = [
            "true": true, "yes": true, "on": true, "false": false, "no": false, "off": false,
        ]
        return Format<Bool>.scalar(
            "true or false", parse: { spellings[$0.lowercased()] }, show: { "\($0)" })
    }

    static var role: Format<Role> {
        Format<Role>.scalar(
            "viewer, operator, admin or provisioner", parse: { Role(rawValue: $0) },
            show: { $0.rawValue })
    }

    static var count: Format<Int> {
        Format<Int>.scalar(
            "a whole number above 0", parse: { within(1...Int.max, Int($0)) }, show: { "\($0)" })
    }

    static var percent: Format<Int> {
        Format<Int>.scalar(
            "a percentage such as 80%",
            parse: { (text: String) -> Int? in
                let digits: String = text.hasSuffix("%") ? String(text.dropLast()) : text
                return within(0...100, Int(digits))
            }, show: { "\($0)%" })
    }

    static var size: Format<UInt64> {
        Format<UInt64>.scalar(
            "a size with a unit, such as 500M, 10G or 1.5T",
            parse: { (text: String) -> UInt64? in
                guard text.last?.isLetter == true, let bytes = ByteSize.bytes(text), bytes >= 1,
                    bytes < 0x1p63
                else { return nil }
                return UInt64(bytes)
            },
            show: { (bytes: UInt64) -> String in
                let units = ["B", "K", "M", "G", "T", "P"]
                let power: Int = min(bytes.trailingZeroBitCount / 10, units.count - 1)
                let amount: UInt64 = bytes >> UInt64(10 * power)
                return "\(amount)\(units[power])"
            })
    }

    static var options: Format<[String: String]> {
        let values = Texts.matching("a single value, such as on or 10") { _ in true }
        return Format<[String: String]>(
            read: { (node: YAMLNode, position: Position) -> [String: String]? in
                guard let entries = node.entries else {
                    position.report("expected OPTION: VALUE pairs")
                    return nil
                }
                var result: [String: String] = [:]
                for entry in entries {
                    result[entry.key] = values.read(entry.value, position.inside(entry))
                }
                return result
            },
            write: { (all: [String: String]) -> YAMLNode in
                let sorted = all.sorted { $0.key < $1.key }
                let entries = sorted.map {
                    YAMLNode.Entry(key: $0.key, value: values.write($0.value))
                }
                return YAMLNode(.map(entries))
            })
    }

    static func number(_ range: ClosedRange<Int>) -> Format<Int> {
        Format<Int>.scalar(
            "a whole number from \(range.lowerBound) to \(range.upperBound)",
            parse: { within(range, Int($0)) }, show: { "\($0)" })
    }

    static func factor(_ range: ClosedRange<Double>) -> Format<Double> {
        Format<Double>.scalar(
            "a number from \(range.lowerBound) to \(range.upperBound)",
            parse: { within(range, Double($0)) }, show: { "\($0)" })
    }

    static func seconds(_ range: ClosedRange<Int>) -> Format<Int> {
        let (shortest, longest) = (duration(range.lowerBound), duration(range.upperBound))
        return Format<Int>.scalar(
            "a duration from \(shortest) to \(longest), such as 30m",
            parse: { (text: String) -> Int? in
                guard let span = try? TimeSpan(text), span.hasUnit else { return nil }
                return within(range, span.seconds)
            }, show: { duration($0) })
    }

    /// `all`, or a list.
    static func clients(_ list: Format<[String]>) -> Format<ClusterFile.Clients> {
        Format<ClusterFile.Clients>(
            read: { (node: YAMLNode, position: Position) -> ClusterFile.Clients? in
                if node.text == "all" { return ClusterFile.Clients.all }
                return list.read(node, position).map { ClusterFile.Clients.only($0) }
            },
            write: { (value: ClusterFile.Clients) -> YAMLNode in
                switch value {
                case .all: return YAMLNode(.scalar("all", isPlain: true))
                case .only(let addresses): return list.write(addresses)
                }
            })
    }

    private static func within<Number: Comparable>(_ range: ClosedRange<Number>, _ value: Number?)
        -> Number?
    {
        guard let value, value >= range.lowerBound, value <= range.upperBound else { return nil }
        return value
    }

    private static func duration(_ seconds: Int) -> String {
        let units: [(String, Int)] = [("d", 86_400), ("h", 3_600), ("m", 60)]
        for (unit, length) in units where seconds.isMultiple(of: length) {
            return "\(seconds / length)\(unit)"
        }
        return "\(seconds)s"
    }
}
