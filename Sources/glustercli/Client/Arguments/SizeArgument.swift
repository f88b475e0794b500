package import ArgumentParser
import GlusterModel

/// A size on the command line.
package struct SizeArgument: Sendable {
    package let bytes: UInt64

    package init(_ text: String) throws(ValidationError) {
        guard let size = ByteSize.bytes(text), size >= 1, size < 0x1p63 else {
            throw ValidationError("expected a size such as 500M, 10GB or 1.5TiB")
        }
        bytes = UInt64(size)
    }
}
