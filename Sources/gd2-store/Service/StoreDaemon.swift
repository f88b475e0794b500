public import Daemon
import FoundationEssentials
import Logging
public import ServiceLifecycle
import StoreMirror
public import StoreSchema

/// gd2-store: identity, certificates, role file, the gateway to the store on `store.sock`, and the
/// node's only port for other nodes, TCP 24008.
public enum StoreDaemon {
    public static func services(
        _ context: DaemonContext<StoreConfiguration>, _ build: SuiteBuild
    ) async throws -> [any Service] {
        let configuration = context.configuration
        let identity = try NodeIdentity.prepare(directory: configuration.stateDirectory)
        let local = EtcdCertificates(directory: configuration.stateDirectory + "/pki")
        let own = ClusterCertificates(
            stateDirectory: configuration.stateDirectory, cluster: identity.cluster)
        if let left = identity.left, left != identity.cluster {
            try ClusterCertificates.forget(left, stateDirectory: configuration.stateDirectory)
        }
        let madeLocal = try local.prepare(now: Date())
        let hosts =
            NodeAddresses.all(configured: configuration.ownAddress) + ["localhost", "127.0.0.1"]
        let madeOwn = try own.prepare(
            peer: identity.peer, hosts: hosts, isFounding: !identity.hasJoined, now: Date())
        if madeLocal || madeOwn { context.log.notice("certificates created") }
        let role = try MemberRole(
            configuration, identity, local: local, cluster: own, log: context.log)
        context.log.info(
            "identity",
            metadata: ["cluster": "\(identity.cluster)", "peer": "\(identity.peer)"])
        let services = try StoreServices(
            context: context, identity: identity, certificates: (local, own), role: role,
            build: build)
        if let refusal = try await services.refusal() {
            return try await services.refusing(refusal)
        }
        context.onDump("view") { [mirror = services.mirror] in mirror.view.summary }
        context.onDump("peers") { [liveness = services.liveness] in
            liveness.all.map { "\($0.key) reachable \($0.value.isReachable) \($0.value.message)" }
        }
        try await role.begin()
        await role.setBackAddress { [peers = services.peers] in
            peers.backAddress(of: peers.own)
        }
        await role.callBeforeRestart { [upstream = services.upstream] in
            await upstream.leaveOwn()
        }
        return try services.all(hasOwnData: await role.record?.member != nil)
    }
}
