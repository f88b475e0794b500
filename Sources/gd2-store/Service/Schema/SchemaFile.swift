import HostSystem

/// Records the store's schema version for the Debian package, which refuses to install programs
/// that cannot read the store (`packaging/debian/gd2.preinst`).
struct SchemaFile {
    private let path: String

    init(stateDirectory: String) { path = stateDirectory + "/schema" }

    func note(_ schema: Int) {
        let text = Array("\(schema)\n".utf8)
        guard (try? DurableFile.read(path, atMost: 64)) != text else { return }
        // If the disk is full, the file is written at the next start.
        try? DurableFile.replace(path, with: text)
    }
}
