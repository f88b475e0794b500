public import GD2Error
public import GRPCCore

extension GD2Error {
    private static let codeKey = "gd2-code"
    private static let fieldsPrefix = "gd2-field-"

    static func usesMetadata(_ key: String) -> Bool {
        key == codeKey || key.hasPrefix(fieldsPrefix)
    }

    /// The error as it is sent over a local socket.
    public var rpcError: RPCError {
        var metadata: Metadata = [Self.codeKey: .string(code.rawValue)]
        for (name, value) in fields {
            metadata.addBinary(Array(value.utf8), forKey: Self.fieldsPrefix + name + "-bin")
        }
        return RPCError(code: code.rpcCode, message: message, metadata: metadata)
    }

    /// Converts an error from a remote call. If the connection failed, the message names `program`
    /// as the server and suggests `advice` as the next step.
    public init(_ error: RPCError, from program: String, advice: String? = nil) {
        let name = error.metadata[stringValues: Self.codeKey].first { _ in true }
        if let code = name.flatMap(ErrorCode.init(rawValue:)) {
            self.init(code, error.message, fields: Self.fields(in: error.metadata))
            return
        }
        switch error.code {
        case .deadlineExceeded:
            self.init(.timedOut, "request to \(program) timed out")
        case .permissionDenied, .unauthenticated:
            self.init(.notAllowed, error.message)
        case .unavailable:
            self.init(
                .unavailable,
                "\(program) is unreachable (\(error.message)); "
                    + "\(advice ?? "check systemctl status \(program)")")
        default:
            self.init(.internal, "request to \(program) failed (\(error.code)): \(error.message)")
        }
    }

    private static func fields(in metadata: Metadata) -> [String: String] {
        var fields: [String: String] = [:]
        for (key, value) in metadata where key.hasPrefix(fieldsPrefix) {
            guard case .binary(let bytes) = value else { continue }
            let name = key.dropFirst(fieldsPrefix.count).dropLast("-bin".count)
            fields[String(name)] = String(decoding: bytes, as: UTF8.self)
        }
        return fields
    }
}

extension ErrorCode {
    /// The closest gRPC status. The exact code is sent in the metadata.
    var rpcCode: RPCError.Code {
        switch self {
        case .invalid, .tooLarge: .invalidArgument
        case .unauthenticated: .unauthenticated
        case .notAllowed: .permissionDenied
        case .notFound: .notFound
        case .conflict, .dependency, .preconditionFailed: .failedPrecondition
        case .tooManyRequests: .resourceExhausted
        case .unavailable: .unavailable
        case .timedOut: .deadlineExceeded
        case .internal: .internalError
        }
    }
}
