extension OptionTable {
    /// Returns this table with each option's type, bounds, allowed values, default and description
    /// taken from the installed xlators. Keys, flags, op-versions and always-written defaults come
    /// from glusterd and are kept, as are entries and descriptions that no installed xlator has.
    public func merging(_ installed: InstalledOptions) -> OptionTable {
        OptionTable(
            entries: entries.map { entry in
                guard let option = installed.option(entry.xlatorOption, of: entry.xlator) else {
                    return entry
                }
                var entry = entry
                entry.kind = option.kind
                entry.xlatorDefault = option.defaultValue
                entry.description = option.description ?? entry.description
                switch option.level {
                case .experimental: entry.level = "Experimental"
                case .deprecated: entry.level = "Deprecated"
                case .basic, .advanced: break
                }
                return entry
            })
    }
}
