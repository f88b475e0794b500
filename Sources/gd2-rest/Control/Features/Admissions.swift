import Feature
import GD2Error

/// The checks that every change must pass, even in a dry run: first the built-in checks, then the
/// features' checks.
struct Admissions: Sendable {
    let core: FeatureCore

    /// Throws if `change` is rejected. Returns the data losses that the request has accepted.
    @discardableResult func review(_ change: VolumeChange) async throws(GD2Error) -> [String] {
        var losses: [String] = []
        for admission in BuiltInControl.admissions + core.features.compactMap(\.admission) {
            losses += try await admission.review(change, core)
        }
        return losses
    }
}
