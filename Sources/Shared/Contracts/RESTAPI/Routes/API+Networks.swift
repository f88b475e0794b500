extension API {
    public static let networkList = APIRoute<Void, Void, [NetworkInfo]>(
        "NetworkList", .get, "/v1/networks", "List networks.")
    public static let networkShow = APIRoute<String, Void, NetworkInfo>(
        "NetworkShow", .get, "/v1/networks/{network}", "Get a network.")
    public static let networkCreate = APIRoute<Void, NetworkReq, NetworkInfo>(
        "NetworkCreate", .post, "/v1/networks", "Create a network.", status: [201])
    public static let networkEdit = APIRoute<String, NetworkReq, NetworkInfo>(
        "NetworkEdit", .post, "/v1/networks/{network}", "Change a network.")
    public static let networkDelete = APIRoute<String, Void, Void>(
        "NetworkDelete", .delete, "/v1/networks/{network}", "Delete a network.", status: [204])
    public static let certificateList = APIRoute<Void, Void, [CertifiedClient]>(
        "CertificateList", .get, "/v1/certificates",
        "List the GlusterFS clients that have a valid certificate.")
    public static let certificateCreate = APIRoute<Void, CertificateReq, CertificateInfo>(
        "CertificateCreate", .post, "/v1/certificates", "Issue a client certificate.", status: [201]
    )
    public static let certificateRevoke = APIRoute<Void, CertificateReq, Void>(
        "CertificateRevoke", .post, "/v1/certificates/revoke",
        "Revoke the certificates of a client.", status: [204])
    public static let certificateRotateCA = APIRoute<Void, CertificateRotationReq, Void>(
        "CertificateRotateCA", .post, "/v1/certificates/rotate-ca",
        "Start or finish rotating the CA for bricks and clients.", status: [204])
}
