public import RESTAPI

extension API {
    public static let clearLocks = APIRoute<String, ClearLocksReq, [String]>(
        "ClearLocks", .post, "/v1/volumes/{volume}/clear-locks", "Clear locks on a file.")
}
