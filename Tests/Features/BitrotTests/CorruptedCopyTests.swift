import Crypto
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct CorruptedCopyTests {
    static let gfid = "4a1b7c2e-0000-4000-8000-000000000001"

    /// Makes a brick whose corrupted file has the names /f and /d/link.
    private func makeCopy(in root: String, names: [String] = ["/d/link", "/f"]) throws
        -> CorruptedCopy
    {
        for directory in ["d", ".glusterfs/4a/1b", ".glusterfs/quarantine"] {
            try FileManager.default.createDirectory(
                atPath: "\(root)/\(directory)", withIntermediateDirectories: true)
        }
        let copy = try CorruptedCopy(
            BitrotStep(gfid: Self.gfid, names: names, startedMs: 1), on: BrickPath(validating: root)
        )
        try write("bad", to: copy.handle.path)
        try write("", to: "\(root)/.glusterfs/quarantine/\(Self.gfid)")
        for name in ["/f", "/d/link"] { #expect(link(copy.handle.path, root + name) == 0) }
        return copy
    }

    private func write(_ text: String, to path: String) throws {
        try Data(text.utf8).write(to: URL(filePath: path))
    }

    /// The contents of both names, the handle, the quarantine entry and the moved copy.
    private func contents(_ copy: CorruptedCopy, _ root: String) -> [String?] {
        let entry = "\(root)/.glusterfs/quarantine/\(Self.gfid)"
        return [root + "/f", root + "/d/link", copy.handle.path, entry, copy.aside].map { path in
            fileContents(path).map { String(decoding: $0, as: UTF8.self) }
        }
    }

    @Test func movingAsideAndBackIsRepeatable() throws {
        try TemporaryFolder.with { root in
            let copy = try makeCopy(in: root)
            let before = contents(copy, root)
            try copy.putBack()
            for _ in 1...2 { try copy.setAside() }
            #expect(contents(copy, root) == [nil, nil, nil, nil, "bad"])
            for _ in 1...2 { try copy.putBack() }
            #expect(contents(copy, root) == before)
        }
    }

    @Test func aRecreatedCopyIsNeitherMovedNorReplaced() throws {
        try TemporaryFolder.with { root in
            let copy = try makeCopy(in: root)
            try copy.setAside()
            try write("new", to: copy.handle.path)
            #expect(link(copy.handle.path, root + "/f") == 0)
            try copy.setAside()
            try copy.putBack()
            #expect(contents(copy, root) == ["new", nil, "new", nil, "bad"])
        }
    }

    @Test func anUnknownHardLinkFailsTheMove() throws {
        try TemporaryFolder.with { root in
            let copy = try makeCopy(in: root, names: ["/f"])
            let before = contents(copy, root)
            #expect(throws: GD2Error.self) { try copy.setAside() }
            try copy.putBack()
            #expect(contents(copy, root) == before)
        }
    }

    @Test func symbolicLinksAreNotFollowed() throws {
        try TemporaryFolder.with { root in
            let copy = try makeCopy(in: root, names: ["/s/link"])
            #expect(symlink("d", root + "/s") == 0)
            #expect(throws: GD2Error.self) { try copy.setAside() }
            #expect(contents(copy, root)[1] == "bad")
        }
    }

    @Test(arguments: [
        ("../x", "/f"), (Self.gfid, "/../f"), (Self.gfid, "f"), (Self.gfid, "/"),
    ])
    func invalidInputIsRejected(gfid: String, name: String) throws {
        let brick = try BrickPath(validating: "/b")
        #expect(throws: GD2Error.self) {
            try CorruptedCopy(BitrotStep(gfid: gfid, names: [name], startedMs: 1), on: brick)
        }
    }

    @Test func aChecksumContinuesAcrossCalls() throws {
        try TemporaryFolder.with { root in
            let text = String(repeating: "x", count: FileChecksums.chunkBytes + 1)
            try write(text, to: root + "/f")
            let (checksums, sum) = (FileChecksums(), Array(SHA256.hash(data: Data(text.utf8))))
            let results = try (1...4).map { _ in
                try checksums.matches(root + "/f", sum, within: .zero)
            }
            #expect(results == [nil, nil, true, true])
            #expect(try checksums.matches(root + "/f", [0], within: .seconds(600)) == false)
        }
    }
}
