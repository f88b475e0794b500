import Testing

@testable import BrickService

@Suite struct FileSystemInfoTests {
    @Test(arguments: [("/b", "two"), ("/b/1", "two"), ("/b/10", "ten"), ("/bb", "root")])
    func picksTheLastMountWithTheLongestMatchingPath(path: String, source: String) {
        let table = """
            root / ext4 rw 0 0
            one /b xfs rw 0 0
            ten /b/10 xfs rw 0 0
            two /b xfs rw 0 0
            """
        #expect(FileSystemInfo.mount(of: path, in: Array(table.utf8))?.source == source)
    }
}
