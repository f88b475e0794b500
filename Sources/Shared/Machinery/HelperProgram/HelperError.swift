import Subprocess
import SystemPackage

/// The reason that a program's output is unavailable.
public enum HelperError: Error, Equatable, CustomStringConvertible {
    case notStarted(path: String, StartFailure)
    case timedOut(Duration)
    case tooLong(bytes: Int)

    public enum StartFailure: Equatable, Sendable {
        /// The executable is open for writing (ETXTBSY).
        case busy
        case other(String)
    }

    init(_ error: SubprocessError, path: String, outputBytes: Int) {
        if error.code == .outputLimitExceeded {
            self = .tooLong(bytes: outputBytes)
        } else if error.underlyingError == .textFileBusy {
            self = .notStarted(path: path, .busy)
        } else {
            let why = error.underlyingError.map { "\($0)" } ?? "\(error)"
            self = .notStarted(path: path, .other(why))
        }
    }

    public var description: String {
        switch self {
        case .notStarted(let path, .busy): "\(path): the executable is still open for writing"
        case .notStarted(let path, .other(let why)): "\(path): \(why)"
        case .timedOut(let limit): "timed out after \(limit)"
        case .tooLong(let bytes): "output exceeded \(bytes) bytes"
        }
    }
}

/// How a program terminated.
public enum HelperExit: Equatable, Sendable, CustomStringConvertible {
    case status(Int32)
    case signal(Int32)

    init(_ status: TerminationStatus) {
        switch status {
        case .exited(let code): self = .status(code)
        case .signaled(let number): self = .signal(number)
        }
    }

    public var description: String {
        switch self {
        case .status(let code): "process exited with status \(code)"
        case .signal(let number): "process was killed by signal \(number)"
        }
    }
}
