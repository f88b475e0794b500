package import Feature

/// Something on a node that depends on glusterd and does not work with gd2 as it is.
package struct HostIssue: Hashable, Sendable, Codable {
    package enum Kind: String, Sendable, Codable {
        case setting, mountBroker, environment, unit, hook, reference, filter, group
        case encryption, nfsServer, unreadable
    }

    package var kind: Kind
    package var path: String
    /// The name of a setting, what a script refers to, or an error.
    package var detail: String
    /// The setting's value, if it cannot be a secret.
    package var value: String

    package init(_ kind: Kind, _ path: String, _ detail: String = "", value: String = "") {
        (self.kind, self.path, self.detail, self.value) = (kind, path, detail, value)
    }

    package static let query = NodeQuery<Bool, [HostIssue]>("glusterd-import.host")

    /// Returns the gd2 program and setting that replace an option of glusterd.vol.
    package static func replacement(of option: String) -> (program: String, setting: String)? {
        switch option {
        case "base-port", "max-port": ("gd2-brickd", "port-range")
        case "working-directory": ("gd2-brickd", "gluster-directory")
        case "transport.socket.listen-port": ("gd2-pmap", "port")
        case "transport.socket.bind-address": ("gd2-pmap", "listen-address")
        default: nil
        }
    }
}
