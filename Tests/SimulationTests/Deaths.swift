import GlusterModel
import Transaction

/// How a node disappears for a long time, in the middle of its work.
enum Death: CaseIterable {
    /// Its power fails.
    case power
    /// The node loses its network. Its programs and bricks keep running with stale state.
    case cut
    /// The node is suspended, and resumes later.
    case stop
}

extension World {
    /// How long a transaction may last after one of its nodes dies. This covers the expiry of the
    /// coordinator's session, in case that node was the coordinator, and the step timeout.
    private static let deadWaitMax = Duration.seconds(30)
    private static let deadWaits = 3

    /// Three nodes die in turn while volumes are created and deleted, and each stays down for a
    /// long time. No transaction may wait for them. When they return they must be fully cleaned up,
    /// even though other volumes immediately request the same directories.
    func runWithTheDead() {
        for node in nodes { startAll(node) }
        etcd.start(self)
        let load = Load(world: self)
        scheduler.run(until: .seconds(12))
        load.isOn = true
        scheduler.every(900...1_100) { [self] in history.checkDebris(self) }
        for node in hosts.shuffled(using: &scheduler.generator).prefix(3) {
            scheduler.run(until: now + scheduler.ms(5_000...10_000))
            let death = scheduler.pick(Death.allCases) ?? .power
            runUntilAtWork(node)
            die(node, death)
            for _ in 0..<Self.deadWaits {
                let revision = store.revision
                scheduler.run(until: now + Self.deadWaitMax)
                history.checkNobodyWaits(self, begunBefore: revision)
            }
            comeBack(node, death)
            load.crowd(at: directoriesToClean(of: node), for: .seconds(5))
            scheduler.run(until: now + .seconds(30))
        }
        load.isOn = false
        scheduler.run(until: now + .seconds(60))
        history.checkAtRest(self)
    }

    /// Returns the directories that `node` must still clean up after a delete. A volume that
    /// requests one of them waits until the old brick process has exited.
    private func directoriesToClean(of node: Node) -> [Brick] {
        store.pendingCleanups.filter {
            $0.peer == node.peer && $0.step.name == .removeBricks
        }.flatMap(\.step.arguments.bricks)
    }

    /// Runs until `node` is in the middle of a step, which is the worst moment to die.
    private func runUntilAtWork(_ node: Node) {
        let end = now + .seconds(20)
        while now < end, node.brickd?.stepsRunning == 0 {
            scheduler.run(until: now + .milliseconds(1))
        }
        if scheduler.chance(50) { scheduler.run(until: now + scheduler.ms(1...50)) }
    }

    private func die(_ node: Node, _ death: Death) {
        trace("node \(node.index) dies: \(death)")
        switch death {
        case .power: crash(node)
        case .cut: setCut(node, true)
        case .stop: node.pausedUntil = now + Self.deadWaitMax * Self.deadWaits
        }
    }

    private func comeBack(_ node: Node, _ death: Death) {
        trace("node \(node.index) is back")
        switch death {
        case .power: boot(node)
        case .cut: setCut(node, false)
        case .stop: break  // The node resumes automatically.
        }
    }

    private func setCut(_ node: Node, _ isCut: Bool) {
        for other in nodes where other !== node {
            for link in [
                Network.Link(from: node.index, to: other.index),
                Network.Link(from: other.index, to: node.index),
            ] {
                if isCut { network.cut.insert(link) } else { network.cut.remove(link) }
            }
        }
    }
}
