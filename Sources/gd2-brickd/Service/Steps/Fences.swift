import FoundationEssentials
import GD2Error
import GlusterModel
import HostSystem
import StoreAPI
import Transaction

/// The ``FenceTable`` of this node, on disk. The first line of the file is the whole table. Each
/// line after it updates one object, so that a step writes little.
struct Fences: Sendable {
    private let path: String
    private var table = FenceTable()
    /// Why the file is unusable. While this is set, steps are rejected, because outdated
    /// coordinators could not be detected.
    private var problem: String?
    /// Lines to append before the file is rewritten. 0 if the end of the file is corrupt.
    private var linesLeft = 0

    init(path: String) {
        self.path = path
        do {
            if let bytes = try DurableFile.read(path, atMost: Limits.fencesBytes) {
                try read(bytes)
            }
        } catch { problem = "\(error)" }
    }

    /// Returns false if a newer coordinator was seen, or if this one is already rolling back. A
    /// newer fence is on disk when this returns.
    mutating func admits(
        _ token: FencingToken, isUndo: Bool, for object: String
    ) throws -> Bool {
        if let problem {
            throw GD2Error(
                .unavailable,
                "cannot prepare or remove bricks on this node: \(path) is corrupt (\(problem)); "
                    + "wait until no volume is being created or deleted, "
                    + "then remove the file and restart gd2-brickd"
            )
        }
        switch table.admits(.init(token: token, isUndo: isUndo), for: object) {
        case .refused: return false
        case .known: return true
        case .newer(let newer):
            try write(newer, .init(.init(token: token, isUndo: isUndo), for: object))
            table = newer
            return true
        }
    }

    private mutating func read(_ bytes: [UInt8]) throws {
        let lines = bytes.split(separator: UInt8(ascii: "\n"))
        let isEnded = bytes.last == UInt8(ascii: "\n")
        for (number, line) in lines.enumerated() {
            // A crash truncated the last line, so its fence never took effect.
            let isPart = number > 0 && number == lines.count - 1 && !isEnded
            do { table.merge(try JSONDecoder().decode(FenceTable.self, from: Data(line))) } catch {
                guard isPart else { throw error }
            }
        }
        linesLeft = isEnded ? max(0, Limits.fenceLines - lines.count) : 0
    }

    private mutating func write(_ newer: FenceTable, _ added: FenceTable) throws {
        let newline = UInt8(ascii: "\n")
        guard linesLeft > 0 else {
            try DurableFile.replace(path, with: RecordCoding.encode(newer) + [newline])
            linesLeft = Limits.fenceLines
            return
        }
        do {
            try DurableFile.append(path, RecordCoding.encode(added) + [newline])
            linesLeft -= 1
        } catch {
            linesLeft = 0
            throw error
        }
    }
}
