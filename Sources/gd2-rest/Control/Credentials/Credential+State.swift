import Feature
import RESTAPI

extension Credential {
    enum State: String {
        case valid, expiring, expired, replacing, revoked, exposed, restored

        var isUnsafe: Bool { self == .exposed || self == .restored }
    }

    var loss: PendingChange { .loss(of: "credential/\(name)", "\(name) would be revoked") }

    var replaceCommand: String { command(replacement, .replace) }

    /// What a user must do next to replace it. ``replaceCommand`` follows after a colon.
    var advice: String {
        if let progress { return "its replacement has started (\(progress)); to continue it, run" }
        return elsewhere.map { "\($0). To replace it in gd2, run" } ?? "to replace it, run"
    }

    func state(_ ledger: CredentialLedger, at now: Int64) -> State {
        if versions.isEmpty { return .revoked }
        let age = expiry(at: now)
        if age == .expired { return .expired }
        if ledger.isExposed(self) || isShared && ledger.openTheft != nil { return .exposed }
        if progress != nil { return .replacing }
        return ledger.isRetired(self) ? .restored : age
    }

    /// `valid`, `expiring` or `expired`.
    func expiry(at now: Int64) -> State {
        guard let expires, !versions.isEmpty else { return .valid }
        if expires <= now { return .expired }
        let notice = isRenewed ? Limits.renewalNoticeSeconds : Limits.credentialNoticeSeconds
        return expires - now <= notice && !isTemporary ? .expiring : .valid
    }

    func info(_ ledger: CredentialLedger, at now: Int64) -> CredentialInfo {
        var info = CredentialInfo(
            name: name, kind: kind, state: state(ledger, at: now).rawValue, grants: grants,
            renews: isRenewed, replace: replaceCommand)
        info.expires = expires
        info.revoke = revocation.map { command($0, .revoke) }
        info.elsewhere = elsewhere
        info.progress = progress
        return info
    }

    private func command(_ procedure: Procedure, _ action: CredentialChange.Action) -> String {
        switch procedure {
        case .builtIn: "glustercli credential \(action.rawValue) \(name)"
        case .command(let text): text
        }
    }
}
