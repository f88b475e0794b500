import Claims
import HostSystem

/// The IDs with which this host has marked volumes, each of the form `HOSTNAME@NONCE`.
///
/// A clone of a host has a copy of its state directory. Every boot therefore gets a new ID, and
/// the IDs of earlier boots count only on the machine that created them.
struct HostIdentity: Sendable, Codable {
    var machine: String
    var current: String
    /// Oldest first.
    var former: [String]

    /// A hypervisor gives a clone a new UUID even if its machine ID is not reset. Either file can
    /// be missing.
    static func thisMachine() throws -> String {
        try ["/etc/machine-id", "/sys/class/dmi/id/product_uuid"].map { path -> String in
            let bytes = try DurableFile.read(path, atMost: Limits.recordBytes) ?? []
            return String(decoding: bytes, as: UTF8.self)
        }.joined()
    }

    /// `runtime` is a directory that is cleared at boot.
    static func load(state: String, runtime: String, hostName: String, machine: String) throws
        -> HostIdentity
    {
        let records = try Records<HostIdentity>(in: state)
        let boot = try Records<String>(in: runtime)
        var former: [String] = []
        if let saved = try records.get("identity") {
            if saved.machine == machine {
                if try boot.get("boot") == saved.current { return saved }
                former = saved.former + [saved.current]
            }
        } else if let old = try Records<String>(in: state).get("host"),
            UseMarks.isHost(old, named: hostName)
        {
            // Older versions had one permanent ID, and did not record the machine.
            former = [old]
        }
        let identity = HostIdentity(
            machine: machine, current: "\(hostName)@\(String.nonce())",
            former: Array(former.suffix(Limits.bootsMax)))
        try records.set("identity", identity)
        try boot.set("boot", identity.current)
        return identity
    }
}
