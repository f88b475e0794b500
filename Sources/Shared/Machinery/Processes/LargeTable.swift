/// A brick starts with /dev/null open on a high descriptor, so that the kernel allocates a large
/// descriptor table up front. glusterfsd opens 256 directories after it has started threads, and
/// growing the table at that point waits for all CPUs, which takes about 10 ms
/// (docs/architecture.md).
enum LargeTable {
    static let descriptor: Int32 = 1_023
}
