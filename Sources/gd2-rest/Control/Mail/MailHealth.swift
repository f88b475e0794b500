import RESTAPI
import StoreAPI
import StoreMirror

extension DoctorInfo {
    /// Adds a warning if health events cannot be sent by e-mail.
    mutating func addMail(in view: MirrorView) {
        guard let keys = view.identity?.keys, let settings = view.values[keys.mail] else { return }
        checks += 1
        var why = "the last e-mail with health events could not be sent"
        do {
            _ = try RecordCoding.decode(StoredMail.self, from: settings.value)
            guard let stored = view.values[keys.mailDelivery],
                try RecordCoding.decode(StoredDelivery.self, from: stored.value).problem != nil
            else { return }
        } catch { why = "the stored e-mail settings or delivery status cannot be read" }
        findings.append(
            FindingInfo(
                code: "EMAIL_FAILING", severity: "warning", kind: "cluster", name: nil, why: why,
                next: "check the SMTP server, or correct the settings with glustercli events email "
                    + "enable. To see the error, run",
                command: "glustercli events email status"))
    }
}
