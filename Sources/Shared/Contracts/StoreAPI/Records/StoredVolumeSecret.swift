public import GlusterModel

/// The replaceable part of the secret behind the trusted clients' credentials. It is useless
/// without ``StoreKeys/volumeAuthSecret``, which only gd2-pmap reads.
///
///     settled ─▶ accepting ─▶ switching ─▶ retiring ─▶ settled
public struct StoredVolumeSecret: Hashable, Sendable, Codable {
    public enum Phase: String, Hashable, Sendable, Codable {
        case settled
        /// Clients get the old credentials, and servers accept both.
        case accepting
        /// Clients get the new credentials, and servers accept both.
        case switching
        /// Servers drop the old credentials.
        case retiring
    }

    public struct Version: Hashable, Sendable, Codable, CustomStringConvertible {
        /// 0 for the credentials that the cluster started with.
        public var number: Int
        /// Random hex digits. Empty in version 0.
        public var salt: String
        /// The imported volumes that no longer use their credentials from glusterd.
        public var imported: Set<VolumeID>

        public init(number: Int = 0, salt: String = "", imported: Set<VolumeID> = []) {
            self.number = number
            self.salt = salt
            self.imported = imported
        }

        public var description: String { "version \(number)" }

        /// The credentials from glusterd, if the volume uses them in this version.
        public func inherited(by volume: Volume) -> TrustedCredentials? {
            imported.contains(volume.id) ? nil : volume.head.credentials
        }
    }

    public var schema = 1
    /// Counts the phases. A lower number than before means that the store was restored.
    public var step = 0
    public var phase = Phase.settled
    public var newest = Version()
    /// Nil while the phase is `settled`.
    public var previous: Version?
    /// The node that advances the phases.
    public var coordinator: PeerID?
    /// Whether a phase ends after a time limit, even if some nodes have not completed it.
    public var isForced = false
    /// What the phase is waiting for.
    public var blocker: String?

    public init() {}
}

extension StoreKeys {
    /// JSON: ``StoredVolumeSecret``. Missing until the first replacement, which needs schema 5.
    public var volumeSecret: String { prefix + "options/volume-secret" }
}
