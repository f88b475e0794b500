extension API {
    public static let selfHealInfoSummary = APIRoute<String, Void, [BrickHealInfo]>(
        "SelfHealInfoSummary", .get, "/v1/volumes/{volume}/info-summary/heal-info",
        "Count the entries that need healing on each brick.",
        query: [
            .text(
                "set-of",
                "Include only the replica or disperse set that contains this brick (`HOST:/PATH`).")
        ])
    public static let selfHealInfo = APIRoute<String, Void, [BrickHealInfo]>(
        "SelfHealInfo", .get, "/v1/volumes/{volume}/heal-info",
        "List the entries that need healing on each brick.")
    public static let splitBrainInfo = APIRoute<String, Void, [BrickHealInfo]>(
        "SplitBrainInfo", .get, "/v1/volumes/{volume}/split-brain-info/heal-info",
        "List the entries that are in split-brain on each brick.")
    public static let healReport = APIRoute<String, Void, HealReport>(
        "HealReport", .get, "/v1/volumes/{volume}/heal-report",
        "Run GlusterFS's glfsheal and return its report of the entries that need healing.",
        query: [
            .text("view", "`entries` (default), `summary` or `split-brain`."),
            .text("format", "`text` (default) or `xml`."),
        ])
    public static let healSummary = APIRoute<Void, Void, [VolumeHealInfo]>(
        "HealSummary", .get, "/v1/heal-summary",
        "Count the entries that need healing in all started volumes with redundancy.",
        access: RouteAccess(.viewer))
    public static let healStatistics = APIRoute<String, Void, [BrickCrawls]>(
        "HealStatistics", .get, "/v1/volumes/{volume}/heal-statistics",
        "Get the statistics of recent heal crawls.")
    public static let healFile = APIRoute<String, HealFileReq, SplitBrainInfo>(
        "HealFile", .post, "/v1/volumes/{volume}/heal-file", "Heal one file or directory now.",
        access: RouteAccess(.operator))
    public static let selfHeal = APIRoute<String, Void, Void>(
        "SelfHeal", .post, "/v1/volumes/{volume}/heal",
        "Start a heal, or enable or disable self-healing.",
        query: [
            .text(
                "type",
                "`index` (default) or `full` starts a heal. `enable` and `disable` control the"
                    + " self-heal daemon, and `granular-enable` and `granular-disable` control "
                    + "granular entry heal.")
        ], access: RouteAccess(.operator))
    public static let splitBrain = APIRoute<(String, String), SplitBrainReq, SplitBrainInfo>(
        "SplitBrain", .post, "/v1/volumes/{volume}/split-brain/{operation}",
        "Resolve a split-brain by choosing the copy to heal from.", defaultBody: SplitBrainReq(),
        access: RouteAccess(.operator))
}
