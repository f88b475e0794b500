import Glibc
import HostSystem
import TemporaryFolder
import Testing

private func supportsUserXattrs() throws -> Bool {
    try TemporaryFolder.with(onDisk: true) { directory in
        Xattrs(directory).set("user.a", to: [1]) || errno != ENOTSUP
    }
}

/// Returns `errno` if the operation failed, and 0 otherwise.
private func code(_ succeeded: Bool) -> Int32 { succeeded ? 0 : errno }

@Suite(.enabled(if: try supportsUserXattrs())) struct XattrsTests {
    @Test(arguments: ["path", "link", "descriptor"])
    func setsReadsListsAndRemoves(target: String) throws {
        try TemporaryFolder.with(onDisk: true) { directory in
            let descriptor = open(directory, O_RDONLY | O_CLOEXEC)
            defer { close(descriptor) }
            let file =
                target == "descriptor"
                ? Xattrs(descriptor: descriptor) : Xattrs(directory, followsLinks: target == "path")
            #expect(code(file.set("user.a", to: [1], mode: .replace)) == ENODATA)
            #expect(code(file.set("user.a", to: [1], mode: .create)) == 0)
            #expect(code(file.set("user.a", to: [2], mode: .create)) == EEXIST)
            #expect(code(file.set("user.a", to: [3, 0], mode: .replace)) == 0)
            #expect(code(file.set("user.b", to: [])) == 0)
            #expect(file.read("user.a", atMost: 8) == [3, 0])
            #expect(file.read("user.b", atMost: 8) == [])
            #expect(code(file.read("user.a", atMost: 1) != nil) == ERANGE)
            let names = (file.names() ?? []).filter { $0.hasPrefix("user.") }
            #expect(names.sorted() == ["user.a", "user.b"])
            #expect(code(file.has("user.b")) == 0)
            #expect(code(file.remove("user.b")) == 0)
            #expect(code(file.remove("user.b")) == ENODATA)
            #expect(code(file.has("user.b")) == ENODATA)
        }
    }

    @Test func followsLinksUnlessDisabled() throws {
        try TemporaryFolder.with(onDisk: true) { directory in
            symlink(".", directory + "/link")
            #expect(code(Xattrs(directory + "/link").set("user.a", to: [1])) == 0)
            let link = Xattrs(directory + "/link", followsLinks: false)
            #expect(code(link.has("user.a")) == ENODATA)
            #expect(code(link.set("user.a", to: [2])) != 0)
            #expect(code(link.remove("user.a")) != 0)
            #expect(link.names()?.contains("user.a") == false)
            #expect(Xattrs(directory + "/link").read("user.a", atMost: 1) == [1])
        }
    }

    @Test func acceptsPathsThatAreNotUTF8() throws {
        try TemporaryFolder.with(onDisk: true) { directory in
            let path: [UInt8] = Array(directory.utf8) + [47, 0xff]
            mkdir(path + [0], 0o700)
            defer { rmdir(path + [0]) }
            #expect(code(Xattrs(bytes: path).set("user.a", to: [1])) == 0)
            #expect(Xattrs(bytes: path).read("user.a", atMost: 1) == [1])
        }
    }

    @Test func loggingPreservesErrno() throws {
        try TemporaryFolder.with { directory in
            symlink("loop", directory + "/loop")
            #expect(code(Xattrs(directory + "/loop").logging().has("user.a")) == ELOOP)
            #expect(code(Xattrs(directory + "/missing").logging().names() != nil) == ENOENT)
        }
    }
}
