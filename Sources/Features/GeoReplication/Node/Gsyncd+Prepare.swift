import Feature
import FeatureModel
import Formats
import GD2Error

extension Gsyncd {
    /// Installs the workarounds, and throws if gsyncd does not run even with them.
    static func prepare(on node: any NodeTools) async throws(GD2Error) {
        let run = try await node.runOutside(
            "/usr/bin/env", Gsyncd(directories: node.directories).command + selfTest)
        guard run.status != 0 else { return }
        throw GD2Error(
            .conflict,
            "cannot run gsyncd (\(run.transcript.nonEmptyLines.last ?? "no output")); check that "
                + "GlusterFS geo-replication is installed")
    }
}
