import Formats
import FoundationEssentials
import GD2Error
import RESTAPI

/// A file in the format used in glusterd's `groups` directory.
enum GroupFile {
    static func options(at path: String) throws(GD2Error) -> [OptionGroupInfo.Option] {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw GD2Error(.invalid, "cannot read \(path)")
        }
        guard !data.contains(0) else {
            throw GD2Error(
                .invalid, "cannot read \(path): it is UTF-16 or binary; save it as UTF-8")
        }
        return try options(in: String(decoding: data, as: UTF8.self), path)
    }

    static func options(
        in text: String, _ path: String
    ) throws(GD2Error) -> [OptionGroupInfo.Option] {
        var options: [OptionGroupInfo.Option] = []
        for (number, line) in text.allLines.enumerated() {
            let line = line.withoutOuterBlanks
            if line.isEmpty || line.hasPrefix("#") { continue }
            let parts = line.split(separator: "=", maxSplits: 1).map(\.withoutOuterBlanks)
            guard parts.count == 2 else {
                throw GD2Error(
                    .invalid, "\(path):\(number + 1): \"\(line)\" must have the form KEY=VALUE")
            }
            let (name, value) = (String(parts[0]), String(parts[1]))
            options.append(OptionGroupInfo.Option(name: name, onValue: value))
        }
        return options
    }
}
