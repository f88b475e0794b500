import Feature
import GD2Error

/// The checks that every change must pass, also in a dry run: the built-in ones, then those of the
/// features.
struct Admissions: Sendable {
    let core: FeatureCore

    /// Throws if `change` is refused. Returns the losses of data that the request has accepted.
    @discardableResult func review(_ change: VolumeChange) async throws(GD2Error) -> [String] {
        var losses: [String] = []
        for admission in BuiltInControl.admissions + core.features.compactMap(\.admission) {
            losses += try await admission.review(change, core)
        }
        return losses
    }
}
