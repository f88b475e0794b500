import CLinux
import Feature
import FoundationEssentials
import GD2Error
import Glibc
import HostSystem
import Logging
import NIOPosix
import Networks
import RESTAPI
import Synchronization

/// Opens the ports that this node needs in firewalld, and closes them when they are no longer
/// needed. Ports that the administrator opened are not touched.
actor FirewallController {
    private let supervisor: Supervisor
    private let node: any NodeTools
    /// The file that records the opened ports across restarts.
    private let file: String
    /// The program to run when the ports change, or empty for none.
    private let hook: String
    private let log: Logger
    private var opened: Set<FirewallChange.Opening>
    private var wanted: Set<FirewallChange.Opening>?
    private var reported: [FirewallPort]?
    private var isReconciling = false
    private var isRequested = false
    /// The error of the last attempt.
    private var failure: String?
    /// Listens for firewalld's signals while D-Bus is available.
    private let thread = NIOThreadPool(numberOfThreads: 1)
    private let isFollowing = Mutex(false)
    private let stop = StopFlag()
    private let signals = AsyncStream.makeStream(
        of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(
        supervisor: Supervisor, node: any NodeTools, file: String, hook: String, log: Logger
    ) {
        self.supervisor = supervisor
        self.node = node
        self.file = file
        self.hook = hook
        self.log = log
        opened =
            fileContents(file)
            .flatMap { try? JSONDecoder().decode(Set<FirewallChange.Opening>.self, from: $0) } ?? []
    }

    func run() async throws {
        thread.start()
        defer {
            stop.set()
            thread.shutdownGracefully { _ in }
        }
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask {
                for await _ in await self.supervisor.changes() {
                    await self.reconcile()
                    // Pause to batch the updates, because many bricks start in quick succession.
                    try await self.supervisor.host.sleep(for: Limits.firewallPause)
                }
            }
            group.addTask {
                // `firewall-cmd --reload` closes all ports that are not permanent.
                for await _ in self.signals.stream {
                    await self.forget()
                    await self.reconcile()
                }
            }
        }
    }

    private func forget() { wanted = nil }

    private func follow() {
        let isNew = isFollowing.withLock { isFollowing in
            defer { isFollowing = true }
            return !isFollowing
        }
        guard isNew else { return }
        let (continuation, stop) = (signals.continuation, stop)
        thread.submit { state in
            if case .active = state {
                FirewalldSignals.follow(until: stop) { continuation.yield() }
            }
            self.isFollowing.withLock { $0 = false }
        }
    }

    /// Throws if the last firewall update failed.
    func check() async throws(GD2Error) {
        await reconcile()
        if let failure { throw GD2Error(.unavailable, failure) }
    }

    /// A call during an update schedules one more update.
    private func reconcile() async {
        isRequested = true
        guard !isReconciling else { return }
        isReconciling = true
        defer { isReconciling = false }
        while isRequested {
            isRequested = false
            await adapt()
        }
    }

    private func adapt() async {
        follow()
        failure = nil
        guard let needed = NeededPorts(await supervisor.cluster) else { return }
        var ports = needed.list(bricks: await supervisor.brickPorts)
        var isComplete = true
        do {
            ports += try await NeededPorts.ofFeatures(on: node)
            await callHook(ports)
        } catch {
            isComplete = false
            failure = error.message
        }
        // Many bricks have the same networks.
        var interfaces: [[String]: [String]] = [:]
        for networks in Set(ports.map(\.networks)) {
            interfaces[networks] = needed.addresses(in: networks).compactMap(\.interface)
        }
        let places = ports.map {
            FirewallChange.Place(
                port: $0.port, interfaces: interfaces[$0.networks] ?? [], subnets: $0.from)
        }
        let change = FirewallChange(
            places: places, opened: opened, last: wanted, nodes: needed.nodeAddresses,
            isComplete: isComplete)
        do {
            let result = try await NIOThreadPool.singleton.runIfActive {
                Result { () throws(FirewalldError) in try change.execute(on: Firewalld()) }
            }
            let done = try result.get()
            let isNew = done.opened != opened
            (opened, wanted) = (done.opened, done.wanted)
            guard isNew else { return }
            try DurableFile.replace(file, with: Array(JSONEncoder().encode(opened)))
            log.info("firewall updated", metadata: ["open": "\(opened.count)"])
        } catch FirewalldError.isAway { wanted = nil } catch {
            wanted = nil
            failure = "\(error)"
            log.warning("failed to update the firewall", metadata: ["error": "\(error)"])
        }
    }

    /// Runs the hook with one argument per port, such as `24007/tcp=10.9.0.0/24,10.20.0.0/24`.
    private func callHook(_ ports: [FirewallPort]) async {
        guard !hook.isEmpty, ports != reported else { return }
        let arguments = ports.map { "\($0.port)/tcp=" + $0.from.joined(separator: ",") }
        do {
            let run = try await node.runOutside(hook, arguments)
            guard run.status == 0 else { throw GD2Error(.internal, run.transcript) }
            reported = ports
        } catch {
            failure = "\(hook): \((error as? GD2Error)?.message ?? "\(error)")"
            log.warning("firewall hook failed", metadata: ["hook": "\(hook)", "error": "\(error)"])
        }
    }
}

extension IPAddress {
    /// The local interface that has this address.
    fileprivate var interface: String? {
        var name = [CChar](repeating: 0, count: 16)
        guard gd2_interface_of(bytes, Int32(bytes.count), &name) == 0 else {
            logFailure(of: "find interface", "\(self)", expecting: [ENODEV])
            return nil
        }
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self)
    }
}
