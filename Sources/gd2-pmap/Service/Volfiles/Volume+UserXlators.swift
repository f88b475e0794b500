import GlusterModel
import HostSystem
import Logging
import Volgen
import VolumeOptions

extension Volume {
    /// A brick would fail to start without the library, which a new node or a new version of
    /// GlusterFS may not have.
    func withoutMissingXlators(for role: VolfileRole, log: Logger) -> Volume {
        guard case .brick = role else { return self }
        var volume = self
        for xlator in UserXlator.all(in: options)
        where GlusterInstallation.find()?.hasXlator(xlator.type) != true {
            volume.options[xlator.key] = nil
            log.warning(
                "user xlator is not installed",
                metadata: ["volume": "\(name)", "xlator": "\(xlator.type)"])
        }
        return volume
    }
}
