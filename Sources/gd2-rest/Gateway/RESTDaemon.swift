public import Daemon
public import Feature
import FoundationEssentials
import Networks
public import RESTControl
public import ServiceLifecycle
import StoreAPI
import StoreMirror
public import StoreSchema

/// gd2-rest serves the REST API, runs transactions and changes the desired state.
public enum RESTDaemon {
    /// `features` excludes heal and rebalance, which are always loaded.
    public static func services(
        _ context: DaemonContext<RESTConfiguration>, _ build: SuiteBuild, features: [ControlPart]
    ) throws -> [any Service] {
        let configuration = context.configuration
        try FileManager.default.createDirectory(
            atPath: configuration.stateDirectory, withIntermediateDirectories: true)
        let control = try ControlPlane(context, build, features: features, programs: SocketClient())
        let tls = try TLSController(configuration, node: control.https, log: context.log)
        context.onReload { tls.reload($0) }
        let scrapers = try configuration.metricsAllow.map(Subnet.init)
        let listener = try context.listener(
            "rest", or: .unix(path: configuration.restSocket, mode: 0o666))
        let handover = try context.listener(
            "handover", or: .unixSequential(path: configuration.handoverSocket, mode: 0o660))
        let mirror = control.routes.mirror
        let ledger = control.routes.ledger
        let authorizer = Authorizer(
            adminGroup: configuration.adminGroup, mirror: mirror, scrapers: scrapers
        ) {
            try ledger.restSecret()
        }
        let responder = Responder(
            router: APIRouter(routes: control.routes).responder(), authorizer: authorizer,
            mirror: mirror, log: context.log)
        return control.services + [
            tls,
            TokenFile(
                path: configuration.stateDirectory + "/auth", adminGroup: configuration.adminGroup,
                mirror: mirror, log: context.log),
            HTTPServer(
                listener: listener, handover: DescriptorReceiver(listening: handover),
                responder: responder, tls: tls, log: context.log),
        ]
    }
}
