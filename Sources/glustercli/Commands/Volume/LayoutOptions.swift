import ArgumentParser

/// The flag equivalents of gluster's layout arguments, such as `replica 3`.
struct LayoutOptions: ParsableArguments {
    @Option(help: "The number of copies of each file.") var replica: Int?
    @Flag(help: "Keep two copies and an arbiter, which stores only metadata.") var arbiter = false
    @Option(help: "The number of bricks in each erasure-coded set.") var disperse: Int?
    @Option(help: "With --disperse, how many bricks of a set can fail.") var redundancy: Int?

    /// Returns `arguments` with the flags added in gluster's form.
    func added(to arguments: [String]) -> [String] {
        var layout: [String] = []
        if let replica {
            layout += ["replica", "\(replica)"]
        } else if arbiter, !arguments.contains("replica") {
            layout += ["replica", "2"]
        }
        if arbiter { layout += ["arbiter", "1"] }
        if let disperse { layout += ["disperse", "\(disperse)"] }
        if let redundancy { layout += ["redundancy", "\(redundancy)"] }
        return layout + arguments
    }
}
