import Logging
import RESTAPI

extension VolumeClaims {
    /// Sets the requested options on a clone, and warns about the parameters that cannot apply: a
    /// clone shares the disks of its source, and its files are already sharded or not.
    func adapt(_ clone: VolumeInfo, to request: VolCreateReq) async throws {
        var ignored: [String] = []
        // With an arbiter, `replica` 2 and 3 mean the same.
        let counts: [(key: String, wanted: Int?, actual: Int?)] = [
            ("replica", request.arbiter == 1 ? nil : request.replica, clone.replicaCount),
            ("arbiter", request.arbiter, clone.arbiterCount ?? 0),
            ("disperse", request.disperse, clone.disperseCount),
            ("redundancy", request.disperseRedundancy, clone.disperseRedundancyCount),
        ]
        for count in counts where count.wanted != nil && count.wanted != count.actual {
            ignored.append(count.key)
        }
        if request.limitZones != nil { ignored.append("zones") }
        if request.deviceTags != nil { ignored.append("device-tags") }
        if request.provisioner != nil { ignored.append("provisioner") }
        var options: [String: String] = [:]
        for (key, value) in request.options ?? [:] where clone.options[key] != value {
            if key.contains("shard") { ignored.append(key) } else { options[key] = value }
        }
        do {
            if !options.isEmpty { try await api.apply(.setOptions(id: clone.id, options)) }
        } catch  where ClaimError(error).isFinal {
            ignored.append("options (\(error))")
        }
        guard !ignored.isEmpty else { return }
        let list = ignored.joined(separator: ", ")
        mounter.log.warning(
            "parameters ignored", metadata: ["volume": "\(clone.name)", "parameters": "\(list)"])
    }
}
