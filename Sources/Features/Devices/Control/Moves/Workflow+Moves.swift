import Feature
import Formats
import GD2Error

extension Workflow {
    /// The subject lists the keys of the workflow's orders, one per line.
    static let moves = Workflow("move-bricks") { subject, core throws(GD2Error) in
        let keys = Set(subject.nonEmptyLines.map(String.init))
        let orders = try await MoveOrder.table.current(core)
        let inventory = try await DeviceInventory(core)
        guard keys.contains(where: { orders[$0] != nil }) else {
            let restored = try await core.restoredSettings(MoveOrder.table.name)
            guard restored.isDisjoint(with: keys) else {
                return .failed(
                    GD2Error(
                        .conflict,
                        "cannot move the remaining bricks: the store (etcd) was restored, "
                            + "recovered or moved after the job started; "
                            + "run glustercli doctor, then repeat the command"))
            }
            return keys.allSatisfy { inventory.entries[$0]?.bricks.isEmpty != false }
                ? .done : .stopped
        }
        let left = MovePlan(orders, inventory).sources.count {
            keys.contains(MoveOrder.balanceKey) || keys.contains($0)
        }
        return .running(left: left, "bricks left to move: \(left)")
    }
}
