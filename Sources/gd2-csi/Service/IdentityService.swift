import GRPCCore
import GlusterModel

struct IdentityService: CSIIdentity.SimpleServiceProtocol {
    let name: String

    func getPluginInfo(request: CSIEmpty, context: ServerContext) -> CSIPluginInfo {
        var info = CSIPluginInfo()
        (info.name, info.vendorVersion) = (name, suiteVersion)
        return info
    }

    /// The specification requires the same capabilities from every instance of a plugin, whichever
    /// services it runs.
    func getPluginCapabilities(request: CSIEmpty, context: ServerContext) -> CSIPluginCapabilities {
        var capabilities = CSIPluginCapabilities()
        capabilities.items = [.init(), .init()]
        capabilities.items[0].service.kind = .controller
        capabilities.items[1].expansion.kind = .online
        return capabilities
    }

    /// Does not depend on gd2, because restarting the plugin would not bring gd2 back.
    func probe(request: CSIEmpty, context: ServerContext) -> CSIEmpty { CSIEmpty() }
}
