import CLinux
import Glibc

/// The extended attributes of one file. A failed operation returns nil or false and sets `errno`.
/// Each operation is one system call, because GlusterFS's virtual attributes have side effects.
public struct Xattrs {
    public enum Mode { case createOrReplace, create, replace }

    /// Paths end in a NUL.
    private enum Target {
        case path([UInt8])
        case link([UInt8])
        case descriptor(Int32)
    }

    private let target: Target
    /// Nil if failures are not logged.
    private var expected: [Int32]?

    public init(_ path: String, followsLinks: Bool = true) {
        self.init(bytes: Array(path.utf8), followsLinks: followsLinks)
    }

    /// Takes a path that need not be UTF-8, without a trailing NUL.
    public init(bytes path: [UInt8], followsLinks: Bool = true) {
        target = followsLinks ? .path(path + [0]) : .link(path + [0])
    }

    public init(descriptor: Int32) { target = .descriptor(descriptor) }

    /// Returns a copy that logs failures by the rules of `logFailure`.
    public func logging(expecting: [Int32] = []) -> Xattrs {
        var copy = self
        copy.expected = expecting
        return copy
    }

    /// Fails with ERANGE if the value is longer than `size`.
    public func read(_ name: String, atMost size: Int) -> [UInt8]? {
        var value = [UInt8](repeating: 0, count: size)
        let count = get(name, &value, size)
        return check("getxattr", count) ? Array(value.prefix(count)) : nil
    }

    /// After false, `errno` is ENODATA if the attribute is absent rather than unreadable.
    public func has(_ name: String) -> Bool { check("getxattr", get(name, nil, 0)) }

    @discardableResult
    public func set(_ name: String, to value: [UInt8], mode: Mode = .createOrReplace) -> Bool {
        let flags = Int32(mode == .create ? XATTR_CREATE : mode == .replace ? XATTR_REPLACE : 0)
        let result =
            switch target {
            case .path(let path): setxattr(path, name, value, value.count, flags)
            case .link(let path): lsetxattr(path, name, value, value.count, flags)
            case .descriptor(let file): fsetxattr(file, name, value, value.count, flags)
            }
        return check("setxattr", Int(result))
    }

    @discardableResult
    public func remove(_ name: String) -> Bool {
        let result =
            switch target {
            case .path(let path): removexattr(path, name)
            case .link(let path): lremovexattr(path, name)
            case .descriptor(let file): fremovexattr(file, name)
            }
        return check("removexattr", Int(result))
    }

    public func names() -> [String]? {
        // The kernel returns at most XATTR_LIST_MAX bytes.
        var list = [UInt8](repeating: 0, count: 64 << 10)
        let count =
            switch target {
            case .path(let path): listxattr(path, &list, list.count)
            case .link(let path): llistxattr(path, &list, list.count)
            case .descriptor(let file): flistxattr(file, &list, list.count)
            }
        guard check("listxattr", count) else { return nil }
        return list.prefix(count).split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }

    private func get(_ name: String, _ buffer: UnsafeMutableRawPointer?, _ size: Int) -> Int {
        switch target {
        case .path(let path): getxattr(path, name, buffer, size)
        case .link(let path): lgetxattr(path, name, buffer, size)
        case .descriptor(let file): fgetxattr(file, name, buffer, size)
        }
    }

    private func check(_ call: String, _ result: Int) -> Bool {
        guard result < 0, let expected else { return result >= 0 }
        switch target {
        case .path(let path), .link(let path):
            let text = String(decoding: path.dropLast(), as: UTF8.self)
            logFailure(of: call, text, expecting: expected)
        case .descriptor(let file): logFailure(of: call, "descriptor \(file)", expecting: expected)
        }
        return false
    }
}
