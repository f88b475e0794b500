import GD2Error
import GlusterModel
import StoreAPI
import Transaction

/// Why transactions fail, as their clients and the log are told.
extension TransactionRunner {
    /// Of an undo that a user asked for with `value`, at `jobs/<id>/cancel`.
    static func cancelled(_ value: KeyValue) -> Cause {
        let record = try? RecordCoding.decode(CancelRecord.self, from: value.value)
        return .cancelled(by: record?.by ?? "somebody")
    }

    /// GD2's fields name the step that failed, and its peer.
    static func failure(of record: TransactionRecord, _ cause: Cause) -> GD2Error {
        let operation = record.operation.rawValue
        switch cause {
        case .cancelled(let user):
            return GD2Error(
                .conflict, "\(operation) was cancelled by \(user), and is undone",
                fields: ["job": record.job.description])
        case .coordinatorLost:
            return GD2Error(
                .unavailable,
                "\(operation) was undone because the gd2-rest that ran it died: try again",
                fields: ["job": record.job.description])
        case .failed(let code, let message, let number):
            var fields: [String: String] = [:]
            if let number, record.steps.indices.contains(number) {
                let step = record.steps[number]
                // GD2's client shows `error` alone.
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
            "\(record.operation.rawValue) is not done yet, and gd2 keeps trying: "
                + failure.message + "; glustercli job wait \(record.job)",
            fields: failure.fields.merging(["job": record.job.description]) { $1 })
    }
}
