extension String {
    /// The text with tokens, pairing codes and URL paths redacted. A webhook's path is often its
    /// secret. Users paste all of these in place of an ID, and error messages quote them.
    package var withoutSecrets: String {
        var text = withoutTokens
        if contains("://") {
            text.replace(/(:\/\/)(?:[^\s\/@]*@)?([^\s\/?#"]*)([^\s"]*)/) {
                "\($0.1)\($0.2)" + ($0.3.count > 1 ? "/(hidden)" : String($0.3))
            }
        }
        return text
    }

    var withoutTokens: String {
        var text = self
        if contains("gd2-1-") {
            // The first 42 characters encode the CA's fingerprint, which is public.
            text.replace(/gd2-1-[A-Za-z0-9_\-]{43,}/, with: "gd2-1-(hidden)")
        }
        if contains("gd2_") {
            text.replace(/(gd2_[^\s\/]*_)[0-9A-Fa-f]{16,}/) { "\($0.1)(hidden)" }
        }
        return text
    }
}
