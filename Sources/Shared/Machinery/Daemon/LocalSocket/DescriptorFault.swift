import CSystemd  // In this module, Clang attributes the SOCK_ constants to it.
import Glibc

/// Why a received descriptor is not a usable connection.
public enum DescriptorFault: Error, Equatable, CustomStringConvertible {
    case noStreamSocket
    case family(Int32)
    case listening
    /// Also used if the client has already reset its connection.
    case notConnected

    public var description: String {
        switch self {
        case .noStreamSocket: "it is not a stream socket"
        case .family(let family): "it is a socket of family \(family), not IPv4, IPv6 or Unix"
        case .listening: "it is a listening socket"
        case .notConnected: "it is not connected"
        }
    }

    /// Throws unless `descriptor` is a connected stream socket. An event loop traps if epoll(7)
    /// rejects a file.
    static func check(_ descriptor: Int32) throws(DescriptorFault) {
        guard option(SO_TYPE, of: descriptor) == Int32(SOCK_STREAM.rawValue) else {
            throw .noStreamSocket
        }
        let family = option(SO_DOMAIN, of: descriptor) ?? -1
        guard [AF_INET, AF_INET6, AF_UNIX].contains(family) else { throw .family(family) }
        guard option(SO_ACCEPTCONN, of: descriptor) == 0 else { throw .listening }
        guard isConnected(descriptor) else { throw .notConnected }
    }

    /// Reads a socket option (socket(7)). Returns nil if the descriptor is not a socket.
    private static func option(_ name: Int32, of descriptor: Int32) -> Int32? {
        var value: Int32 = -1
        var size = socklen_t(MemoryLayout<Int32>.size)
        return getsockopt(descriptor, SOL_SOCKET, name, &value, &size) == 0 ? value : nil
    }

    private static func isConnected(_ descriptor: Int32) -> Bool {
        var address = sockaddr_storage()
        var size = socklen_t(MemoryLayout<sockaddr_storage>.size)
        return withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                getpeername(descriptor, $0, &size) == 0
            }
        }
    }
}
