@testable import Claims

/// Volume handles from users, and the kernel's mount table.
enum ClaimTarget {
    static func seeds() -> [[UInt8]] {
        [
            "gv0/a/b", "volume:k-a:1-2", "directory:pool:k-a:0f", "snapshot:k-a:k-s:1",
            "9 1 0:5 /d /a\\040b ro shared:2 - fuse.glusterfs h1:gv0 rw\n",
        ].map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        _ = MountTable(parsing: bytes)
        let text = String(decoding: bytes, as: UTF8.self)
        check(SnapshotHandle(text) == nil || ClaimHandle(text) == nil, "a handle has one kind")
        guard let handle = ClaimHandle(text) else { return }
        let names = handle.path.utf8.split(separator: UInt8(ascii: "/"))
        check(!names.contains { $0.elementsEqual("..".utf8) }, "a path stays in its volume")
        check(ClaimHandle("\(handle)") == handle, "what is written is read equal")
    }
}
