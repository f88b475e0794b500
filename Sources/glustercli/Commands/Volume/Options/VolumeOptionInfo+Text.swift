import RESTAPI

extension VolumeOptionInfo {
    /// In gluster's format, because scripts parse it, with the accepted values.
    var helpText: String {
        """
        Option: \(name)
        Default Value: \(defaultValue.isEmpty ? "(null)" : defaultValue)
        Description: \(text ?? "")
        Accepts: \(accepts ?? "")

        """
    }

    /// The description on one line. Xlator descriptions contain line breaks and tabs.
    private var text: String? {
        description.map { $0.split { $0.isWhitespace }.joined(separator: " ") }
    }

    /// The full description of the option, for display.
    var described: String {
        var lines = [name]
        func add(_ title: String, _ text: String?) {
            guard let text, !text.isEmpty else { return }
            lines.append("  " + title + String(repeating: " ", count: 10 - title.count) + text)
        }
        add("value", value + (modified ? " (set)" : ""))
        add("default", defaultValue)
        add("accepts", accepts)
        add("level", optionLevel.lowercased())
        add("since", opVersion.map { "op-version \($0)" })
        if needsBrickRestart == true { add("note", "bricks must be restarted to use a new value") }
        add("", text)
        return lines.joined(separator: "\n") + "\n"
    }
}
