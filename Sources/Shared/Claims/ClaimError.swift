import GD2Error
import Glibc
import HostSystem
import RESTAPI

/// A failed operation on a claim or a mount.
package struct ClaimError: Error, Equatable, CustomStringConvertible {
    package enum Kind: Sendable {
        case invalid, notFound, denied, outOfRange, noSpace
        /// The name or the mount point is in use for something else.
        case exists
        /// The current state does not allow the operation.
        case refused
        /// Another operation on the same object is running.
        case busy
        /// The outcome is unknown, and the caller should repeat the operation.
        case unavailable
    }

    package var kind: Kind
    package var description: String
    /// True if the requested volume exists, but has a new name that the plugin cannot follow.
    package var isRenamed = false
    /// True if the volfile servers do not have the volume. The kind is still `unavailable`, because
    /// servers without quorum may be outdated: never forget or delete anything for this reason.
    package var isUnknownToServers = false
    /// True if a running client cannot open the root of its volume.
    var isDisconnected = false

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }

    package init(_ error: any Error) {
        switch error {
        case let error as ClaimError: self = error
        case let error as GD2Error: self.init(Self.kind(of: error), error.message)
        case let error as FileError where [ENOSPC, EDQUOT].contains(error.code):
            self.init(.noSpace, "\(error)")
        default: self.init(.unavailable, "\(error)")
        }
    }

    static func renamed(_ kind: Kind, _ description: String) -> ClaimError {
        var error = ClaimError(kind, description)
        error.isRenamed = true
        return error
    }

    /// Whether a retry would fail in the same way.
    package var isFinal: Bool { kind != .busy && kind != .unavailable }

    private static func kind(of error: GD2Error) -> Kind {
        switch error.code {
        case .invalid, .tooLarge: .invalid
        case .unauthenticated, .notAllowed: .denied
        // The volume was renamed during the operation.
        case .notFound: error.fields[VolumeInfo.renamedField] == nil ? .notFound : .busy
        // Only the conflict with a lock has this field (`ObjectLock.Holder`).
        case .conflict: error.fields["operation"] == nil ? .refused : .busy
        case .dependency: .refused
        case .preconditionFailed: .busy
        case .tooManyRequests, .unavailable, .timedOut, .internal: .unavailable
        }
    }
}
