import Formats
import RESTAPI
import StoreAPI
import StoreMirror

extension DoctorInfo {
    /// Adds a warning if a webhook is failing. URLs are omitted because they can contain secrets.
    mutating func addWebhooks(in view: MirrorView) {
        guard let keys = view.identity?.keys else { return }
        let hooks = view.values.below(keys.webhookList)
        let failing = hooks.count { hook in
            let id = String(hook.key.dropFirst(keys.webhookList.count))
            do {
                _ = try RecordCoding.decode(StoredWebhook.self, from: hook.value)
                guard let stored = view.values[keys.delivery(id)] else { return false }
                let delivery = try RecordCoding.decode(StoredDelivery.self, from: stored.value)
                return delivery.problem != nil
                    || delivery.refused.contains { $0.event != nil && $0.event == delivery.last }
            } catch { return true }
        }
        checks += hooks.count
        guard failing > 0 else { return }
        findings.append(
            FindingInfo(
                code: "WEBHOOK_FAILING", severity: "warning", kind: "cluster", name: nil,
                why: "the last delivery failed for \(failing) of \(hooks.count.counted("webhook"))",
                next: "check that the receiving server is running and, "
                    + "if the webhook has a secret, that the server uses the same secret",
                command: "glustercli events webhook list"))
    }
}
