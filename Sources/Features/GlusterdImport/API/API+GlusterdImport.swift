public import RESTAPI

extension API {
    public static let importCheck = APIRoute<Void, Void, ImportCheck>(
        "ImportCheck", .get, "/v1/import/check", "Check whether glusterd's volumes can be imported."
    )
    public static let importVolumes = APIRoute<Void, ImportVolumesReq, [ImportResult]>(
        "ImportVolumes", .post, "/v1/import/volumes", "Import volumes from glusterd's files.",
        defaultBody: ImportVolumesReq(volumes: []), traits: [.besideGlusterd])
    public static let importBegin = APIRoute<Void, ImportNodeReq, Void>(
        "ImportBegin", .post, "/v1/import/begin",
        "Begin an import from glusterd, and block configuration changes.",
        traits: [.besideGlusterd])
    public static let importStart = APIRoute<Void, ImportNodeReq, Void>(
        "ImportStart", .post, "/v1/import/start",
        "Replace glusterd with gd2 on one node or on all nodes.", traits: [.besideGlusterd])
    public static let importBack = APIRoute<Void, ImportNodeReq, Void>(
        "ImportBack", .post, "/v1/import/back", "Return a node, or all nodes, to glusterd.",
        traits: [.besideGlusterd])
    public static let importFinish = APIRoute<Void, ImportNodeReq, Void>(
        "ImportFinish", .post, "/v1/import/finish",
        "Finish an import. This cannot be undone.", traits: [.besideGlusterd])
}
