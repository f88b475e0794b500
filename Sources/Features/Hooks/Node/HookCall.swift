import GlusterModel

/// An operation and the arguments that glusterd passes to its scripts (GlusterFS 10.3,
/// glusterd-hooks.c, `glusterd_hooks_add_op_args`).
struct HookCall: Hashable, Sendable {
    /// Also the name of the scripts' directory, which ``NodeFiles`` creates.
    var operation: String
    var arguments: [String]

    /// Returns the calls for a change to a volume, in order. `isAlone` returns true if no other
    /// volume is started.
    static func between(_ old: Volume?, _ new: Volume?, workdir: String, isAlone: () -> Bool)
        -> [HookCall]
    {
        // glusterd has already run the scripts for an imported volume.
        guard let name = (new ?? old)?.name, old != nil || new?.head.credentials == nil else {
            return []
        }
        var calls: [HookCall] = []
        func add(_ operation: String, _ arguments: [String] = [], isNamed: Bool = false) {
            let names = ["--version=1", "--volume-op=\(operation)", "--gd-workdir=\(workdir)"]
            calls.append(
                HookCall(
                    operation: operation,
                    arguments: ["--volname=\(name)"] + arguments + (isNamed ? names : [])))
        }
        if old == nil { add("create") }
        if let old, let new {
            let set = new.optionsAsTyped.filter { old.options[$0.key] != new.options[$0.key] }
                .map { "\($0)=\($1)" }
            if !set.isEmpty { add("set", ["-o"] + set.sorted() + ["--gd-workdir=\(workdir)"]) }
            if old.options.keys.contains(where: { new.options[$0] == nil }) {
                add("reset", isNamed: true)
            }
            let growth = new.topology.bricks.count - old.topology.bricks.count
            if growth > 0 { add("add-brick", isNamed: true) }
            if growth < 0 { add("remove-brick") }
        }
        let (was, isNow) = (old?.head.state == .started, new?.head.state == .started)
        if isNow, !was || old?.head.startRequests != new?.head.startRequests {
            add("start", ["--first=\(isAlone() ? "yes" : "no")"], isNamed: true)
        }
        if was, !isNow { add("stop", ["--last=\(isAlone() ? "yes" : "no")"]) }
        if new == nil { add("delete") }
        return calls
    }
}
