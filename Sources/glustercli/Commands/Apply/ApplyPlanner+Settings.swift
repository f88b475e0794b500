import CLIClient
import ClusterFormat
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

extension ApplyPlanner {
    func planSettings() {
        for user in file.users {
            let old = live.users.first { $0.name.lowercased() == user.name.lowercased() }
            visit("user/\(old?.name ?? user.name)", at: ["users", user.name]) {
                try planRole(of: user, old)
            }
        }
        if let email = file.notifications.email {
            visit("email", at: ["notifications", "email"]) { planEmail(email) }
        }
        let known = Set(live.webhooks.map { WebhookURL($0) })
        for webhook in file.notifications.webhooks where !known.contains(WebhookURL(webhook.url)) {
            let origin = WebhookURL(webhook.url).origin
            visit("webhook/\(origin)", at: ["notifications", "webhooks", webhook.url]) {
                let body = WebhookReq(
                    url: webhook.url, token: secret("token-file", webhook.tokenFile)?.line,
                    secret: secret("secret-file", webhook.secretFile)?.line)
                add(.settings, .create, "create a webhook at \(origin)", API.webhookAdd(body: body))
            }
        }
        if let repair = file.repair { visit("repair", at: ["repair"]) { planRepair(repair) } }
    }

    private func planRole(of user: ClusterFile.User, _ old: UserInfo?) throws {
        let scope: String = user.volumes?.joined(separator: ",") ?? "all"
        var text = "create user \(user.name) (\(user.role.rawValue), volumes: \(scope))"
        if let old {
            var changed = ChangedKeys()
            changed.compare("role", user.role.rawValue, old.role.rawValue)
            changed.compareLists("volumes", user.volumes?.sorted(), old.volumes?.sorted())
            guard !changed.isEmpty else { return }
            text = "change user \(old.name): \(changed)"
        }
        let body = UserReq(role: user.role, volumes: user.volumes ?? old?.volumes)
        add(.settings, old == nil ? .create : .set, text, try API.userSet(user.name, body: body))
    }

    private func planEmail(_ email: ClusterFile.Email) {
        var body = EmailReq(server: email.server, from: email.from, to: email.to)
        body.user = email.user ?? live.email?.user
        body.tls = email.tls ?? live.email?.tls
        body.delaySeconds = email.delaySeconds ?? live.email?.delaySeconds
        // Only the step's dry run can compare the password and the CA.
        if let old = live.email, email.passwordFile == nil, email.caFile == nil {
            var same = EmailReq(server: old.server, from: old.from, to: old.to)
            same.user = old.user
            (same.tls, same.delaySeconds) = (old.tls, old.delaySeconds)
            if body == same { return }
        }
        body.password =
            secret("password-file", email.passwordFile, isRequired: body.user != nil)?.line
        body.caCertificates = secret("ca-file", email.caFile)?.text
        add(
            .settings, .set, "send health events to \(email.to.joined(separator: ", "))",
            API.emailEnable(body: body))
    }

    private func planRepair(_ repair: ClusterFile.Repair) {
        let old = live.repair
        guard repair.enabled else {
            if old != nil { add(.settings, .set, "disable automatic repair", API.repairDisable()) }
            return
        }
        let after: Int = repair.afterSeconds ?? old?.afterSeconds ?? ApplyLimits.repairAfterSeconds
        var changed = ChangedKeys()
        changed.compare("after (seconds)", after, old?.afterSeconds)
        changed.compare("at-once", repair.atOnce, old?.atOnce)
        guard !changed.isEmpty else { return }
        let body = RepairConfig(afterSeconds: after, atOnce: repair.atOnce ?? old?.atOnce)
        let text = old == nil ? "enable automatic repair" : "change automatic repair: \(changed)"
        add(.settings, .set, text, API.repairEnable(body: body), needs: [.nodes, .devices])
    }
}
