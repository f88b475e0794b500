import ClusterFormat
import FeatureAPI
import GlusterModel
import RESTAPI
import Volgen
import VolumeOptions

@testable import Formats
@testable import RESTControl

/// Volfile text, and untrusted option values.
enum VolfileTarget {
    static func seeds() -> [[UInt8]] {
        let text = """
            # A comment
            volume gv0-posix
                type storage/posix
                option directory /bricks/b1
                option a b c
            end-volume
            volume gv0-server
                type protocol/server
                subvolumes gv0-posix other
            end-volume

            """
        return [Array(text.utf8), [UInt8](texts: ["a", "b\nend-volume", "`c`", "#", "volume"])]
    }

    static func run(_ bytes: [UInt8]) {
        checkRoundTrip(bytes.text)
        var xlator = Xlator("v", "c/t")
        for (number, value) in bytes.texts.prefix(20).enumerated() { xlator["k\(number)"] = value }
        let volfile = Volfile(xlators: [xlator, xlator])
        let text = volfile.text
        let lines = text.utf8.split(separator: UInt8(ascii: "\n"))
        for line in lines {
            let fields = line.split { $0 <= 0x20 || $0 == 0x7f }
            switch fields.first.map({ String(decoding: $0, as: UTF8.self) }) {
            case "volume", "type": check(fields.count == 2, "a value begins no line: \(fields)")
            case "option": check(fields.count == 3, "a value is one word: \(fields)")
            case "end-volume": check(fields.count == 1, "a value ends nothing: \(fields)")
            default: fatalError("a value begins a line")
            }
        }
        check(!text.utf8.contains { "`\"'\\#".utf8.contains($0) }, "no value has a command")
        let ends = lines.count { $0.elementsEqual("end-volume".utf8) }
        check(ends == 2, "there are as many volumes as there were")
        checkRoundTrip(text)
    }

    private static func checkRoundTrip(_ text: String) {
        guard let volfile = try? Volfile(parsing: text) else { return }
        let written = volfile.text
        do {
            let again = try Volfile(parsing: written)
            check(again.text.isSame(as: written), "what is written is read equal")
            check(again.xlators.count == volfile.xlators.count, "no volume is lost")
            for (one, other) in zip(volfile.xlators, again.xlators) {
                check(one.name.isSame(as: other.name), "a name stays")
                check(one.type.isSame(as: other.type), "a type stays")
                check(one.subvolumes == other.subvolumes, "subvolumes stay")
                let safe = one.options.compactMap { option in
                    Volfile.safe(option.value).map { Xlator.Option(option.key, $0) }
                }
                check(safe == other.options, "options stay")
            }
        } catch { never(error, "what is written is read") }
    }
}

/// Names that appear in paths, keys and volfiles.
enum NamesTarget {
    static func seeds() -> [[UInt8]] {
        [
            ["/bricks//b1/", "/bricks"], ["/a/b", "/a/b/c"], ["/a/../b", "/a/./b"],
            ["gv0", "all"], ["00000000-0000-0000-0000-0000000000aB", "samba"],
            ["[::1]:24007", "n1.example:24007"], ["10.0.0.1", "::1"], ["", "/"],
        ].map { [UInt8](texts: $0) }
    }

    static func run(_ bytes: [UInt8]) {
        let texts = bytes.texts
        let paths = texts.prefix(2).compactMap { try? BrickPath(validating: $0) }
        for path in paths { checkPath(path) }
        if let one = paths.first, let other = paths.last {
            let below = Array((one.description + "/").utf8)
            let isBelow = other.description.utf8.starts(with: below)
            let isSame = one.description.isSame(as: other.description)
            check(one.contains(other) == (isSame || isBelow), "a path contains what is below it")
        }
        for text in texts.prefix(2) {
            if let name = try? VolumeName(validating: text) {
                let isPlain = name.description.utf8.allSatisfy { isLetter($0) || $0 == 0x2d }
                check(isPlain && name.description.isSame(as: text), "a volume's name is plain")
            }
            if let id = VolumeID(text) {
                check(id.description == text.lowercased(), "an id is written as it was read")
                check(VolumeID(bytes: id.bytes) == id, "an id is its bytes")
            }
            if let digits = [UInt8](hexadecimal: text) {
                check(digits.hexadecimal == text.lowercased(), "digits are written as read")
            }
            if OptionGroup.isName(text) {
                check(!text.utf8.contains(UInt8(ascii: "/")), "a group is a file's name")
            }
            checkVolfileID(text)
            if PeerAddress.isPlausible(text) { checkAddress(text) }
        }
    }

    private static func checkPath(_ path: BrickPath) {
        let text = path.description
        do {
            let again = try BrickPath(validating: text)
            check(again.description.isSame(as: text), "a path is its own canonical form")
        } catch { never(error, "what was accepted is accepted") }
        check(text.utf8.count <= BrickPath.bytesMax, "a path is bounded")
        let parts = text.utf8.split(
            separator: UInt8(ascii: "/"), omittingEmptySubsequences: false
        ).dropFirst()
        for part in parts {
            check((1...255).contains(part.count), "a component has 1 to 255 bytes")
            check(
                !part.elementsEqual(".".utf8) && !part.elementsEqual("..".utf8),
                "no component is . or ..")
        }
        check(!path.dashed.utf8.contains(UInt8(ascii: "/")), "nothing is left of slashes")
    }

    private static func checkVolfileID(_ text: String) {
        let id = VolfileID(text)
        switch id {
        case .client(let volume) where text.hasPrefix(VolfileID.thinClientPrefix):
            // A thin client's transport, after a dot, is ignored.
            let name = text.dropFirst(VolfileID.thinClientPrefix.count).drop { $0 == "/" }
            check(name == volume || name.hasPrefix(volume + "."), "a thin client's volume")
        case .client(let volume) where volume.hasPrefix(ServedSnapshot.prefix):
            // Whatever follows a snapshot's name is ignored.
            let key = text.utf8.dropFirst(text.hasPrefix("/") ? 1 : 0)
            check(key.starts(with: volume.utf8), "a snapshot")
        case .client(let volume):
            check(text.hasSuffix(volume) || text.hasSuffix("\(volume).tcp"), "a volume")
        case .daemon(let kind, let volume):
            check(text.hasSuffix("\(kind)/\(volume)"), "a daemon")
        case .brick(let volume, let rest, _):
            check(text.hasSuffix("\(volume).\(rest)"), "a brick")
        case .brickClient(let volume, let index):
            check(text.contains("/\(volume).") && index >= 0, "a client of one brick")
        case .unknown(let key): check(key.isSame(as: text), "what is unknown stays")
        }
    }

    private static func checkAddress(_ text: String) {
        let host = PeerAddress.host(of: text)
        check(text.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7f }, "an address is one word")
        let port = text.dropFirst(host.count + (text.hasPrefix("[") ? 2 : 0)).dropFirst()
        let isDigits = port.utf8.allSatisfy { (0x30...0x39).contains($0) }
        check(isDigits, "a port is digits: \(port)")
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        (0x61...0x7a).contains(byte) || (0x41...0x5a).contains(byte)
            || (0x30...0x39).contains(byte) || byte == 0x5f
    }
}

/// `KEY VALUE` pairs.
enum OptionsTarget {
    static func seeds() -> [[UInt8]] {
        let groups = OptionGroup.builtIn.map { group in
            [UInt8](texts: group.options.map { "\($0.key) \($0.value)" })
        }
        let pairs = [
            "user.a b c", "afr.eager-lock on", "cache-size 64MB", "performance/quick-read on",
            "auth.allow 10.0.0.0/8,h.example,fe80::*", "auth.allow /d(a|10.*),/e(::1)",
            "performance.io-thread-count 0x10", "cluster.min-free-disk 10%",
            "network.frame-timeout 30min", "features.snapshot-directory .snaps",
            "performance.cache-priority *.log:1,*.db:5", "#a on", "#b 1",
        ]
        // A single character with many combining accents.
        let long = "performance.cache-size a" + String(repeating: "\u{301}", count: 3_000)
        return groups + (pairs + [long]).map { Array($0.utf8) } + [[UInt8](texts: pairs)]
    }

    static func run(_ bytes: [UInt8]) {
        let pairs = bytes.texts.prefix(6).map { pair in
            let arguments = pair.split(
                separator: " ", maxSplits: 1, omittingEmptySubsequences: false)
            return (
                name: name(arguments[0]), value: arguments.count > 1 ? String(arguments[1]) : ""
            )
        }
        // Suggesting similar names is slow, so stop at the first unknown option.
        for (name, value) in pairs {
            guard checkOne(name, value, isGlobal: false) else { return }
        }
        let changes = Dictionary(pairs.map { ($0.name, $0.value) }) { $1 }
        var volume = VolumeTarget.volumes[bytes.count % VolumeTarget.volumes.count]
        do throws(OptionError) {
            let values = try OptionTable.standard.validate(changes, of: volume)
            guard !values.isEmpty else { return }
            volume.options.merge(values) { $1 }
            VolumeTarget.checkVolfiles(of: volume)
        } catch { checkRefusal(error) }
    }

    /// Maps any text that starts with `#` to a valid key, because few mutated names are valid.
    private static func name(_ text: Substring) -> String {
        guard text.utf8.first == UInt8(ascii: "#") else { return String(text) }
        let entries = OptionTable.standard.entries
        return entries[text.utf8.reduce(0) { ($0 * 31 + Int($1)) % entries.count }].key
    }

    /// Returns false if the option does not exist.
    private static func checkOne(_ name: String, _ value: String, isGlobal: Bool) -> Bool {
        let table = OptionTable.standard
        do throws(OptionError) {
            let (key, stored) = try table.validate(name, value, isGlobal: isGlobal)
            check(key.hasPrefix("user.") || table.entry(key) != nil, "a key is of the table")
            do throws(OptionError) {
                let again = try table.validate(key, stored, isGlobal: isGlobal)
                check(again.key.isSame(as: key), "a key is its own canonical form")
                check(again.value.isSame(as: stored), "a value is its own canonical form")
            } catch { never(error, "\(key) \(stored): what is stored is accepted") }
            guard !key.hasPrefix("user.") else { return true }
            check(Volfile.safe(stored) == stored, "\(key) \(stored): it is written as it is")
            return true
        } catch {
            checkRefusal(error)
            switch error {
            case .global: return checkOne(name, value, isGlobal: true)
            case .unknown, .longKey: return false
            default: return true
            }
        }
    }

    private static func checkRefusal(_ error: OptionError) {
        check(error.description.utf8.count <= 4_096, "a refusal is short")
    }
}

/// The URL and the credentials file of a backup target.
enum BackupTarget {
    static func seeds() -> [[UInt8]] {
        [
            "s3:https://s3.example.net:9000/bucket/prefix", "sftp:ann@nas:/srv", "/mnt/usb",
            "sftp://ann@[fd00::1]:2222//srv", "export RESTIC_PASSWORD='a b'\r\nregion = \"eu\"\n",
        ].map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        if let location = try? BackupLocation(bytes.text) {
            check((try? BackupLocation(location.url)) == location, "its URL is read back")
            check(
                (location.user + location.host).utf8.allSatisfy { (0x21..<0x7f).contains($0) },
                "its login is safe in an ssh_config")
        }
        if let password = (try? BackupTargetOptions(credentials: bytes.text))?.secrets?.password {
            check(!password.isEmpty && !password.utf8.contains(0x0a), "the password is one line")
        }
    }
}

/// Durations, schedules, times and secret files.
enum InputTarget {
    static func seeds() -> [[UInt8]] {
        let texts = ["90s", "6 hours", "weekly", "2026-03-01 14:30+01:00", "\u{feff}gd2_a\r\n"]
        let wide: [UInt8] = [0xff, 0xfe, 0x61, 0, 0x0a, 0]
        return texts.map { Array($0.utf8) } + [wide, [UInt8](texts: ["1d", "02:30"])]
    }

    static func run(_ bytes: [UInt8]) {
        let texts = bytes.texts
        if let span = try? TimeSpan(bytes.text) {
            check((0...TimeSpan.secondsMax).contains(span.seconds), "a duration is in range")
        }
        if let parsed = try? Recurrence(every: texts[0], at: texts.dropFirst().first) {
            let again = try? Recurrence(every: parsed.every, at: parsed.at)
            check(again == parsed, "a schedule is read back")
        }
        if let time = ParsedTime(bytes.text) {
            check(ParsedTime(time.text)?.text == time.text, "a time is read back")
        }
        if let secret = SecretText(bytes) {
            check(!secret.line.utf8.contains(0), "a secret has no NUL")
            check(secret.hasByteOrderMark || Array(secret.text.utf8) == bytes, "UTF-8 is unchanged")
        }
    }
}

/// The input of `glustercli apply`.
enum ClusterFileTarget {
    static func seeds() -> [[UInt8]] {
        [Array("volumes:\n  a: &a {size: 1G, options: {x: \"\\n\"}}\n  b: {<<: [*a]}\n".utf8)]
    }

    static func run(_ bytes: [UInt8]) {
        guard let source = try? ClusterSource(bytes, path: "f") else { return }
        let written = Array(source.file.yaml.utf8)
        // The written file has its aliases expanded.
        guard written.count <= ClusterSource.bytesMax else { return }
        do {
            let again = try ClusterSource(written, path: "f")
            check(again.file == source.file, "the written file has the same contents")
        } catch {
            never(error, "the written file is valid")
        }
    }
}
