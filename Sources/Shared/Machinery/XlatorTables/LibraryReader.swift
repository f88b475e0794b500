import CXlator
import Glibc
import GlusterModel
import VolumeOptions

/// Reads the options of one library in the current process, which the library can crash, hang or
/// corrupt.
enum LibraryReader {
    static func read(_ library: XlatorDirectory.Library) throws(LibraryError) -> XlatorTable.Xlator
    {
        let isPacked = library.layout == .packed
        var options: UnsafeRawPointer?
        var error = [CChar](repeating: 0, count: Limits.failureTextBytes)
        let result = gd2_xlator_open(library.path, isPacked, &options, &error, error.count)
        guard result >= 0 else {
            let bytes = error.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
            throw .notLoaded(String(decoding: bytes, as: UTF8.self))
        }
        var xlator = XlatorTable.Xlator(name: library.name, aliases: library.aliases, options: [])
        for index in 0...Int32(Limits.optionsPerXlator) {
            var option = gd2_xlator_option()
            guard let options, gd2_xlator_option_at(options, isPacked, index, &option) else {
                break
            }
            guard index < Limits.optionsPerXlator else { throw .endless }
            xlator.options.append(try read(&option))
        }
        return xlator
    }

    private static func read(
        _ raw: UnsafePointer<gd2_xlator_option>
    ) throws(LibraryError) -> XlatorOption {
        var keys: [String] = []
        while let key = try text(gd2_xlator_key(raw, Int32(keys.count))) { keys.append(key) }
        var option = XlatorOption(keys: keys, type: type(raw.pointee.type))
        while let value = try text(gd2_xlator_value(raw, Int32(option.allowed.count))) {
            option.allowed.append(value)
        }
        // GlusterFS uses INFINITY to mean unbounded.
        option.minimum = raw.pointee.minimum.isFinite ? raw.pointee.minimum : nil
        option.maximum = raw.pointee.maximum.isFinite ? raw.pointee.maximum : nil
        option.check = [1: .min, 2: .max][raw.pointee.check] ?? .both
        option.defaultValue = try text(raw.pointee.default_value)
        option.description = try text(raw.pointee.description)
        option.opVersions = releases(raw.pointee.op_versions)
        option.deprecatedSince = releases(raw.pointee.deprecated)
        option.flags = bits.filter { raw.pointee.flags & $0.bit != 0 }.map(\.flag)
        option.level =
            [1: .basic, 2: .experimental, 3: .deprecated][raw.pointee.level] ?? .advanced
        return option
    }

    /// Limits the length, because the string may not be terminated.
    private static func text(_ start: UnsafePointer<CChar>?) throws(LibraryError) -> String? {
        guard let start else { return nil }
        let count = strnlen(start, Limits.stringBytes + 1)
        guard count <= Limits.stringBytes else { throw .endless }
        let bytes = UnsafeRawBufferPointer(start: start, count: count)
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func releases(_ four: (UInt32, UInt32, UInt32, UInt32)) -> [UInt32] {
        [four.0, four.1, four.2, four.3].filter { $0 != 0 }
    }

    /// In the order of `volume_option_type_t` (options.h). Unknown types accept any value.
    private static func type(_ number: Int32) -> OptionKind.Value {
        let types: [OptionKind.Value] = [
            .any, .str, .int, .sizet, .percent, .percentOrSize, .bool, .xlator, .path, .time,
            .double, .address, .addressList, .priorityList, .sizeList, .clientAuthAddress,
        ]
        return types.indices.contains(Int(number)) ? types[Int(number)] : .any
    }

    /// options.h, `OPT_FLAG_…`.
    private static let bits: [(bit: UInt32, flag: XlatorOption.Flag)] = [
        (1, .settable), (2, .client), (4, .global), (8, .force), (16, .neverReset),
        (32, .document), (64, .range),
    ]
}

/// The reason that a library's options could not be read.
enum LibraryError: Error, Equatable, CustomStringConvertible {
    case notLoaded(String)
    case endless
    case fork(errno: Int32)
    case signal(Int32)
    case exit(Int32)
    case timedOut
    case tooLong
    case damaged(XlatorTableError)
    case notReached

    var description: String {
        switch self {
        case .notLoaded(let why): "failed to load: \(why)"
        case .endless:
            "the xlator's built-in option table is invalid; the library may be damaged or "
                + "incompatible"
        case .fork(let code): "fork: \(String(cString: strerror(code)))"
        case .signal(let number): "the process loading the xlator was killed by signal \(number)"
        case .exit(let status): "the process loading the xlator exited with status \(status)"
        case .timedOut: "loading the xlator timed out after \(Limits.xlatorTime)"
        case .tooLong: "the xlator's option table is larger than \(Limits.xlatorBytes) bytes"
        case .damaged(let why): "invalid output from the process loading the xlator: \(why)"
        case .notReached:
            "the xlator's options were not read because loading the other xlators took too long"
        }
    }
}
