import Feature
import GD2Error
import RESTAPI
import StoreMirror
import VolumeOptions

extension FeatureCore {
    func addClusterOption(_ key: String, _ value: String, for call: RouteCall?)
        async throws(GD2Error)
    {
        do {
            let current = try cluster.current().clusterOptions
            guard try options.settingCluster([key: value])(current) != current else { return }
            if let other = current[key] {
                throw GD2Error(.conflict, "the option is already set to \(other) in gd2")
            }
            guard let call else { return }
            _ = try await options.setCluster([key: value], ChangeRequest(by: call.caller))
        } catch { throw GD2Error(converting: error) }
    }

    func addOptionGroup(_ name: String, _ values: [String: String], for call: RouteCall?)
        async throws(GD2Error)
    {
        let info = OptionGroup(name: name, description: "", options: values).info
        do {
            let wanted = try options.groups.creatable(info)
            if let other = try options.groups.group(named: name) {
                guard other.options != wanted.options else { return }
                throw GD2Error(.conflict, "gd2 already has a different group with this name")
            }
            guard let call else { return }
            _ = try await options.groups.create(info, ChangeRequest(by: call.caller))
        } catch { throw GD2Error(converting: error) }
    }
}
