package import GD2Error
import StoreAPI

extension GD2Error {
    /// Converts any error to the form that clients receive.
    package init(converting error: any Error) {
        switch error {
        case let error as GD2Error: self = error
        case let error as StoreError:
            switch error {
            case .unavailable, .compacted, .epochChanged: self.init(.unavailable, "\(error)")
            case .timedOut: self.init(.timedOut, "\(error)")
            case .denied, .invalid: self.init(.internal, "\(error)")
            }
        default: self.init(.internal, "\(error)")
        }
    }
}

/// Reports an error of `body` as invalid input.
func validating<Value, Failure: Error & CustomStringConvertible>(
    _ body: () throws(Failure) -> Value
) throws(GD2Error) -> Value {
    do { return try body() } catch { throw GD2Error(.invalid, error.description) }
}
