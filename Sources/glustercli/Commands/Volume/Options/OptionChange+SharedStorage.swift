package import CLIClient
import GlusterModel
import RESTAPI

extension OptionChange {
    /// Prompts if setting `options` on `name` would delete the shared storage volume.
    package func confirm(_ options: [String: String], of name: String, _ common: CommonOptions)
        async throws
    {
        guard name == "all", options.keys.contains(where: { $0.hasSuffix("shared-storage") }),
            options.values.contains(where: { $0.lowercased() == "disable" }),
            try await !common.hasSucceeded(),
            try await common.client.dryRun(request).changes.contains(where: { $0.action == .delete }
            )
        else { return }
        try common.confirm(
            "Delete volume \(SharedStorage.volumeName)? The snapshot scheduler and NFS-Ganesha "
                + "store their state on this volume.")
    }
}
