import GD2Error
import GlusterModel
import StoreAPI
import Transaction

/// Builds the errors that clients and the log receive for failed transactions.
extension TransactionRunner {
    /// Returns the cause of a rollback that a user requested. `value` is at `jobs/<id>/cancel`.
    static func cancelled(_ value: KeyValue) -> Cause {
        let record = try? RecordCoding.decode(CancelRecord.self, from: value.value)
        return .cancelled(by: record?.by ?? "an unknown user")
    }

    /// As in GD2, the error's fields name the failed step and its node.
    static func failure(of record: TransactionRecord, _ cause: Cause) -> GD2Error {
        let operation = record.operation.rawValue
        switch cause {
        case .cancelled(let user):
            return GD2Error(
                .conflict, "\(operation) was cancelled by \(user) and has been rolled back",
                fields: ["job": record.job.description])
        case .coordinatorLost:
            return GD2Error(
                .unavailable,
                "\(operation) was rolled back because gd2-rest stopped before the change was "
                    + "complete; try again",
                fields: ["job": record.job.description])
        case .failed(let code, let message, let number):
            var fields: [String: String] = [:]
            if let number, record.steps.indices.contains(number) {
                let step = record.steps[number]
                // GD2's client shows only `error`.
                fields = [
                    "step": step.name.rawValue, "peer-id": step.peer.description,
                    "error": message,
                ]
            }
            return GD2Error(code, message, fields: fields)
        }
    }

    static func unfinished(_ record: TransactionRecord, _ cause: Cause) -> GD2Error {
        let failure = failure(of: record, cause)
        return GD2Error(
            failure.code == .internal ? .unavailable : failure.code,
            "\(record.operation.rawValue) has not finished and is being retried after an error: "
                + failure.message + "; wait for the result with glustercli job wait \(record.job)",
            fields: failure.fields.merging(["job": record.job.description]) { $1 })
    }
}
