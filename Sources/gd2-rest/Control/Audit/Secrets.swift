extension String {
    /// The text with user tokens and URL paths redacted. A webhook's path is often its secret.
    /// Users paste both in place of an ID, and error messages quote them.
    package var withoutSecrets: String {
        var text = self
        if contains("gd2_") {
            text.replace(/(gd2_[^\s\/]*_)[0-9A-Fa-f]{16,}/) { "\($0.1)(hidden)" }
        }
        if contains("://") {
            text.replace(/(:\/\/)(?:[^\s\/@]*@)?([^\s\/?#"]*)([^\s"]*)/) {
                "\($0.1)\($0.2)" + ($0.3.count > 1 ? "/(hidden)" : String($0.3))
            }
        }
        return text
    }
}
