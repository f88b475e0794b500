extension StoreConfiguration {
    static let externalMeanings = [
        "etcd-endpoints":
            "URLs (https://HOST:PORT) of an external etcd to use as the store, instead of the "
            + "etcd that gd2 manages. To move an existing store, read "
            + "docs/operators/external-etcd.md first.",
        "etcd-ca":
            "PEM file with the CA certificates used to verify the external etcd. "
            + "If empty, the system CAs are used. Changes to this file and to the "
            + "etcd-certificate and etcd-key files take effect after a restart.",
        "etcd-certificate":
            "PEM file with the client certificate for the external etcd. "
            + "If etcd has authentication enabled, the certificate's common name is used "
            + "as the etcd user name. If empty, no certificate is sent.",
        "etcd-key": "PEM file with the private key for etcd-certificate.",
        "etcd-insecure":
            "Allow unencrypted http:// URLs for remote hosts in etcd-endpoints. Anyone on the "
            + "network path can then read and modify the store, including its secrets.",
    ]

    var isExternal: Bool { !etcdEndpoints.isEmpty }

    /// The valid URLs in `etcd-endpoints`.
    var endpointURLs: [EndpointURL] { etcdEndpoints.compactMap(EndpointURL.init) }

    /// Validates the external etcd settings.
    func externalProblems() -> [String] {
        var problems: [String] = []
        let files = [
            ("etcd-ca", etcdCa), ("etcd-certificate", etcdCertificate), ("etcd-key", etcdKey),
        ]
        for (key, path) in files where !path.isEmpty && !path.hasPrefix("/") {
            problems.append("\(key) \"\(path)\" is not an absolute path")
        }
        if etcdCertificate.isEmpty != etcdKey.isEmpty {
            problems.append("etcd-certificate and etcd-key must be set together")
        }
        guard isExternal else {
            for (key, path) in files where !path.isEmpty {
                problems.append("\(key) requires etcd-endpoints")
            }
            return problems
        }
        if etcdEndpoints.count > Limits.endpointsMax {
            problems.append(
                "etcd-endpoints must have at most \(Limits.endpointsMax) URLs, got "
                    + "\(etcdEndpoints.count)"
            )
        }
        if Set(endpointURLs).count < endpointURLs.count {
            problems.append("etcd-endpoints contains a duplicate URL")
        }
        for text in etcdEndpoints {
            guard let url = EndpointURL(text) else {
                problems.append(
                    "invalid etcd-endpoints URL \"\(text)\": expected https://HOST:PORT")
                continue
            }
            if !url.isEncrypted, !url.isLoopback, !etcdInsecure {
                problems.append(
                    "etcd-endpoints URL \"\(text)\" uses unencrypted HTTP to a remote host; "
                        + "use https://, or set etcd-insecure = true, "
                        + "which lets anyone on the network read and modify the store"
                )
            }
        }
        return problems
    }
}
