import Glibc

/// A function that libFuzzer calls with generated input, and the valid seeds to start from. If a
/// parser traps or an invariant fails, the process exits and the input is saved.
struct FuzzTarget {
    let seeds: @Sendable () -> [[UInt8]]
    let run: @Sendable ([UInt8]) -> Void

    static let all: [String: FuzzTarget] = [
        "addresses": FuzzTarget(seeds: AddressTarget.seeds, run: AddressTarget.run),
        "backups": FuzzTarget(seeds: BackupTarget.seeds, run: BackupTarget.run),
        "changelog": FuzzTarget(seeds: ChangelogTarget.seeds, run: ChangelogTarget.run),
        "claims": FuzzTarget(seeds: ClaimTarget.seeds, run: ClaimTarget.run),
        "cluster-file": FuzzTarget(seeds: ClusterFileTarget.seeds, run: ClusterFileTarget.run),
        "dict": FuzzTarget(seeds: DictTarget.seeds, run: DictTarget.run),
        "fetch-log": FuzzTarget(seeds: FetchLogTarget.seeds, run: FetchLogTarget.run),
        "first-bytes": FuzzTarget(seeds: FirstBytesTarget.seeds, run: FirstBytesTarget.run),
        "gluster": FuzzTarget(seeds: GlusterTarget.seeds, run: GlusterTarget.run),
        "glusterd": FuzzTarget(seeds: GlusterdTarget.seeds, run: GlusterdTarget.run),
        "http": FuzzTarget(seeds: HTTPTarget.seeds, run: HTTPTarget.run),
        "input": FuzzTarget(seeds: InputTarget.seeds, run: InputTarget.run),
        "json": FuzzTarget(seeds: JSONTarget.seeds, run: JSONTarget.run),
        "names": FuzzTarget(seeds: NamesTarget.seeds, run: NamesTarget.run),
        "options": FuzzTarget(seeds: OptionsTarget.seeds, run: OptionsTarget.run),
        "records": FuzzTarget(seeds: RecordsTarget.seeds, run: RecordsTarget.run),
        "rpc": FuzzTarget(seeds: RPCTarget.seeds, run: RPCTarget.run),
        "stored": FuzzTarget(seeds: StoredTarget.seeds, run: StoredTarget.run),
        "traceparent": FuzzTarget(seeds: TraceTarget.seeds, run: TraceTarget.run),
        "events": FuzzTarget(seeds: DaemonEventTarget.seeds, run: DaemonEventTarget.run),
        "subnets": FuzzTarget(seeds: SubnetTarget.seeds, run: SubnetTarget.run),
        "volfile": FuzzTarget(seeds: VolfileTarget.seeds, run: VolfileTarget.run),
        "volume": FuzzTarget(seeds: VolumeTarget.seeds, run: VolumeTarget.run),
        "wal": FuzzTarget(seeds: WALTarget.seeds, run: WALTarget.run),
        "xdr": FuzzTarget(seeds: XDRTarget.seeds, run: XDRTarget.run),
        "xlators": FuzzTarget(seeds: XlatorsTarget.seeds, run: XlatorsTarget.run),
    ]

    /// The target named by `FUZZ_TARGET`. If there is none, lists all targets and exits.
    static let chosen: FuzzTarget = {
        let name = getenv("FUZZ_TARGET").map { String(cString: $0) } ?? ""
        guard let target = all[name] else {
            print(all.keys.sorted().joined(separator: " "))
            exit(0)
        }
        return target
    }()

    /// Writes each seed to a file in `directory`.
    func writeSeeds(to directory: String) {
        for (number, seed) in seeds().enumerated() {
            guard let file = fopen("\(directory)/seed-\(number)", "w") else {
                fatalError("\(directory): \(String(cString: strerror(errno)))")
            }
            fwrite(seed, 1, seed.count, file)
            fclose(file)
        }
    }
}

@_cdecl("LLVMFuzzerInitialize")
public func initialize(
    _ count: UnsafeMutablePointer<CInt>, _ arguments: UnsafeMutableRawPointer
) -> CInt {
    let target = FuzzTarget.chosen
    if let directory = getenv("FUZZ_SEEDS") {
        target.writeSeeds(to: String(cString: directory))
        exit(0)
    }
    return 0
}

@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    FuzzTarget.chosen.run(Array(UnsafeBufferPointer(start: start, count: count)))
    return 0
}

/// Checks an invariant. With -O, `precondition` would not print which invariant failed.
func check(
    _ holds: Bool, _ claim: @autoclosure () -> String, file: StaticString = #fileID,
    line: UInt = #line
) {
    guard holds else { fatalError("does not hold: \(claim())", file: file, line: line) }
}

/// Reports an error from an operation that must succeed because its input was already accepted.
func never(
    _ error: any Error, _ claim: String, file: StaticString = #fileID, line: UInt = #line
) -> Never {
    fatalError("does not hold: \(claim): \(error)", file: file, line: line)
}

extension [UInt8] {
    /// The same bytes in a slice whose start index is not 0.
    var shifted: ArraySlice<UInt8> { ([0, 0, 0] + self)[3...] }

    var text: String { String(decoding: self, as: UTF8.self) }

    /// The strings separated by 0xff, a byte that never occurs in UTF-8.
    var texts: [String] {
        split(separator: 0xff, omittingEmptySubsequences: false).map { Array($0).text }
    }

    init(texts: [String]) { self = Array(texts.map { Array($0.utf8) }.joined(separator: [0xff])) }
}

extension String {
    /// Compares bytes, ignoring Unicode canonical equivalence.
    func isSame(as other: String) -> Bool { utf8.elementsEqual(other.utf8) }
}
