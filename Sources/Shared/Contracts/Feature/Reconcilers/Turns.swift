/// Backs off a ``Reconciler`` while a problem persists: the task acts on runs 1, 2, 4, 8 and 16,
/// then on every 20th run.
public struct Turns<Subject: Hashable & Sendable>: Sendable {
    /// The number of consecutive runs that found a problem with each subject.
    private var runs: [Subject: Int] = [:]

    private static var runsBetween: Int { 20 }

    public init() {}

    /// Whether to act in this run.
    public mutating func take(_ subject: Subject, isWrong: Bool = true) -> Bool {
        guard isWrong else {
            runs[subject] = nil
            return false
        }
        let run = runs[subject, default: 0] + 1
        runs[subject] = run
        return run & (run - 1) == 0 && run < Self.runsBetween || run % Self.runsBetween == 0
    }
}
