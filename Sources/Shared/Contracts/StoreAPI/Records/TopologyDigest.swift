import Crypto
import Formats
public import GlusterModel

/// The `digest` in a volume's head record, which verifies that a generation was read completely.
public enum TopologyDigest {
    /// Hex SHA-256 of the topology's JSON.
    public static func hex(of topology: Topology) throws -> String {
        SHA256.hash(data: try RecordCoding.encode(topology)).hexadecimal
    }
}
