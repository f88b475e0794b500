import Feature
import FeatureNode
import GD2Error
import GlusterModel
import HostSystem
import Transaction

/// Moves bricks that gd2 created into and out of the trash.
struct BrickTrash: Sendable {
    let former: FormerVolumes
    let storage: any BrickStorage

    func add(_ brick: Brick, of arguments: BrickArguments, on node: any NodeTools)
        async throws(GD2Error)
    {
        try await former.trash(brick, of: arguments)
        await BrickDirectory.setRetired(true, brick)
        // A busy or dead disk must not block the change. The purge unmounts the brick later.
        await attempt("unmount", "\(brick.path)") { try await storage.close(brick, on: node) }
    }

    /// Deletes bricks from the device's trash, oldest first, until the new brick fits.
    func reclaimSpace(for brick: Brick, on node: any NodeTools) async {
        let candidates = await former.summaries.flatMap(\.trash)
            .filter { $0.brick.space?.device == brick.space?.device }.sorted { $0.since < $1.since }
        guard !candidates.isEmpty else { return }
        let missing = await storage.shortage(for: brick, on: node)
        for old in TrashEviction.first(of: candidates.map(\.brick), freeing: missing) {
            await attempt("delete", "\(old.path)") { try await purge([old.id], on: node) }
        }
    }

    /// Deletes those of the bricks that are in the trash, and records an event for each.
    func purge(_ bricks: [BrickID], on node: any NodeTools) async throws(GD2Error) {
        for id in bricks {
            let events = try await former.purge([id]) { brick throws(GD2Error) in
                try await storage.remove(brick, on: node)
            }
            for event in events {
                await attempt("emit", event.name) { try await node.emit(event) }
            }
        }
    }
}

struct AttachBricks: StepAction {
    let name = StepName.attachBricks
    /// Any deletion that is still pending on this node must finish first.
    let marksBricks = true
    let former: FormerVolumes
    let storage: any BrickStorage

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await former.claim(step.arguments)
        for brick in step.arguments.bricks where brick.space != nil {
            // A brick on a dead disk stays offline, as in any other volume.
            await attempt("mount", "\(brick.path)") { try await storage.grow(brick, on: node) }
        }
        for brick in step.arguments.bricks { await BrickDirectory.setRetired(false, brick) }
        // The input is the volfile name. An older gd2-rest sends none.
        guard step.input != nil else { return }
        let name = try step.input(as: VolumeName.self)
        let id = step.arguments.volume
        let old = await former.healNames(of: id, besides: name)
        guard !old.isEmpty else { return }
        let xattrs = HealXattrs(volume: id, bricks: step.arguments.bricks.map(\.path))
        try await xattrs.requireMounted()
        try await former.addHealName(name, of: id)
        try await xattrs.rename(from: old, to: name, on: node)
    }

    /// Nothing to undo: the claim expires automatically, and the next attempt renames the xattrs
    /// from every name that has been tried.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}

extension FormerVolumes {
    nonisolated func handlers(_ trash: BrickTrash) -> [NodeHandler] {
        [
            NodeHandler(FormerVolumeCalls.list) { _, _ in await self.summaries },
            NodeHandler(FormerVolumeCalls.record) { id, _ in await self.record(of: id) },
            NodeHandler(FormerVolumeCalls.abandon) { id, _ throws(GD2Error) in
                let bricks = await self.record(of: id)?.unowned ?? []
                try await self.abandon(id)
                for brick in bricks { await BrickDirectory.setRetired(true, brick) }
                return true
            },
            NodeHandler(FormerVolumeCalls.adopt) { record, node throws(GD2Error) in
                try await trash.adopt(record, on: node)
                return true
            },
            NodeHandler(FormerVolumeCalls.retain) { seconds, _ throws(GD2Error) in
                try await self.setRetention(seconds)
                return true
            },
            NodeHandler(FormerVolumeCalls.purge) { bricks, node throws(GD2Error) in
                try await trash.purge(bricks, on: node)
                return true
            },
            NodeHandler(FormerVolumeCalls.forget) { bricks, node throws(GD2Error) in
                try await self.forget(Set(bricks)) { brick throws(GD2Error) in
                    try await trash.storage.close(brick, on: node)
                }
                return true
            },
        ]
    }
}
