/// Limits and timeouts for changes, jobs and reads. The HTTP limits are in the gateway.
enum Limits {
    /// How long a forced replacement of the volume secret waits for the nodes in each phase.
    static let forcedSecretPhase = Duration.seconds(30)
    /// How long a request waits for the nodes to install a new network CA.
    static let networkTrustWait = Duration.seconds(8)
    /// The maximum number of unknown host names that one request resolves.
    static let hostsLookedUp = 64
    /// How many values of a request body are searched for unknown fields, and how many levels deep.
    static let comparedValues = 4_096
    static let comparedDepth = 5
    /// The maximum number of ignored fields that a response lists.
    static let ignoredFieldsListed = 16
    /// The maximum number of dependents that a plan names for each kind and effect.
    static let dependentsListed = 10
    /// The TTL of a session's lease, and so the time for which a dead gd2-rest's locks remain.
    static let sessionTTL: Duration = .seconds(8)
    /// How long an idle session is kept. In a large cluster, `sessionsStanding` never expire.
    static let sessionKeptFor: Duration = .seconds(600)
    static let sessionsStanding = 5
    static let sessionRetryMs = 100
    /// How long a change waits for a session if the store rejects the request, and if it is slow.
    static let sessionWait: Duration = .milliseconds(2_500)
    static let sessionAnswerWait: Duration = .seconds(30)
    static let sessionPoll: Duration = .milliseconds(5)
    /// How long a change waits for the mirror to become current.
    static let freshWait: Duration = .milliseconds(1_500)
    /// The same wait if gd2-store reports a transient outage: a leader election or an etcd restart.
    static let passingWait: Duration = .seconds(6)
    /// The same wait if gd2-store reports that the store is unavailable for any other reason.
    static let refusalGrace: Duration = .milliseconds(300)
    /// How long a healthy status is cached. gd2-store itself takes longer to detect an outage.
    static let writableFor: Duration = .milliseconds(500)
    static let freshPoll: Duration = .milliseconds(50)
    /// How long a read waits for other daemons and nodes before it responds with partial data.
    static let readWait: Duration = .milliseconds(800)
    /// How long changes and doctor wait for other daemons on a busy host.
    static let busyWait: Duration = .seconds(8)
    /// The part of `readWait` that is spent waiting for gd2-store's probe results.
    static let probesWait: Duration = .milliseconds(200)
    /// How long a request to run a task waits for the task to finish, and how often it checks.
    static let taskRunWait: Duration = .seconds(40)
    static let taskRunPoll: Duration = .milliseconds(200)
    /// The maximum length of a workflow's progress text. Every job is sent to all nodes.
    static let jobTextMax = 500
    /// The wait for a feature's own lock. The change itself needs the rest of the request timeout.
    static let featureLockWait: Duration = .seconds(20)
    /// The number of writes whose events are retained, and for how long.
    static let eventsKept = 5_000
    static let eventsKeptMs: Int64 = 7 * 86_400_000
    /// How far the event history may exceed its limits before it is trimmed.
    static let eventsSurplus = 200
    /// The maximum number of events in one response.
    static let eventsListed = 1_000
    /// The heartbeat interval of a stream, which keeps both ends from timing out.
    static let streamHeartbeat: Duration = .seconds(15)
    /// The maximum number of webhooks in a cluster, and the maximum size of a URL, token or secret.
    static let webhooksMax = 64
    static let webhookFieldBytes = 4_096
    /// A failed webhook delivery is retried at the first heartbeat after this delay.
    static let webhookPause: Duration = .seconds(10)
    /// The number of events delivered to a webhook before its position is saved.
    static let eventsSent = 100
    /// The number of rejected events that are kept for each webhook.
    static let refusalsKept = 20
    /// The extra time for testing another node's port and returning the result.
    static let portTrial: Duration = .seconds(1)
    /// The timeout for a feature's query to a node.
    static let callTimeout: Duration = .seconds(10)
    /// The number of offline bricks whose directories the doctor examines.
    static let doctorDirectories = 16
    static let directoryWait = Duration.seconds(3)
    /// The default lifetime of join tokens and pairing codes.
    static let tokenSeconds = 3_600
    static let tokenSecondsMax = 30 * 86_400
    static let tokenUsesMax = 1_000
    /// A node counts as unreachable after failing probes for this long. The delay allows for a lost
    /// probe or a late response from a busy node.
    static let unreachableAfter: Duration = .seconds(3)
    /// A node counts as slow if a probe takes this long.
    static let slowFrom: Duration = .seconds(1)
    /// How often reachability is rechecked while waiting for nodes.
    static let reachabilityEvery: Duration = .seconds(1)
    /// Warn if the clock skew exceeds this.
    static let skewWarning: Duration = .seconds(1)
    /// Warn if the newest store snapshot is older than this.
    static let snapshotOldHours: Int64 = 48
    /// Warn if a CA expires within this many days.
    static let authorityEndDays: Int64 = 365
    static let takeOverEveryMs = 1_000
    /// The number of takeover checks that are skipped while nothing runs or changes.
    static let takeOversSkipped = 59
    static let stepTimeout: Duration = .seconds(40)
    /// How long to wait for a new node to be ready for bricks, and how often to check.
    static let newPeerReady: Duration = .seconds(15)
    static let newPeerEvery: Duration = .milliseconds(25)
    /// A node that is not ready this long after the start of gd2-rest has a fault.
    static let startupTime: Duration = .seconds(30)
    /// A gd2-brickd that does not respond within this time is down, not just restarting.
    static let brickdStart: Duration = .seconds(5)
    /// If a step takes longer than this, check whether gd2-brickd is still responding.
    static let brickdQuiet: Duration = .seconds(1)
    /// How long to wait for a node to clean up. After that, the node cleans up in the background.
    static let cleanUpTimeout: Duration = .seconds(10)
    static let stepRetryMs = 500
    /// The number of preparatory writes included in a commit. The rest are written first, one by
    /// one.
    static let preparedWithCommit = 32
    /// The maximum backoff between retries of a step that must succeed, such as a rollback.
    static let stepRetryMaxMs = 30_000
    /// How long a small write is retried if it gets no response, and the delay between attempts.
    static let writeWait: Duration = .seconds(8)
    static let writeRetry: Duration = .milliseconds(200)
    /// The number of attempts to write to the store before a transaction is left for takeover.
    static let storeTries = 10
    /// How long to wait for the mirror to catch up with a write (read-your-writes consistency).
    static let mirrorWait: Duration = .seconds(3)
    static let optionsAtOnce = 500
    static let groupDescriptionBytes = 1_024
    /// The number of transactions or jobs that are taken over from dead coordinators in one pass.
    static let takeOversAtOnce = 16
    /// The maximum backoff between attempts to take over a transaction that another node holds.
    static let takeOverRetryMaxMs = 30_000
    /// How long a client waits for a transaction that another node has taken over.
    static let takenWait: Duration = .seconds(20)
    /// The number of checks for a lock whose acquisition had an unknown outcome.
    static let abandonedChecks = 60
    /// The number of finished jobs that are retained, and for how long.
    static let jobsKept = 500
    static let jobsKeptMs: Int64 = 7 * 86_400_000
    /// The maximum size of a job's stored error message.
    static let jobMessageBytes = 4_096
    /// Longest wait of one `GET /v1/jobs/{id}?wait=`.
    static let jobWaitSeconds = 60
    /// The maximum number of nodes that one brick replacement fences, and of leases that its commit
    /// compares.
    static let fencesMax = 8
    static let holdersCompared = 64
    /// How long to wait for a dead node's lease to expire. Leases last up to 20 s, and each newly
    /// elected etcd leader restarts them (lease/lessor.go, `Promote`).
    static let leaseEnd: Duration = .seconds(30)
    /// How long a node's bricks may take to stop for maintenance, or to come back online
    /// afterwards.
    static let maintenanceWait: Duration = .seconds(60)
    static let maintenancePoll: Duration = .milliseconds(300)
    static let idempotencyKeyBytes = 128
    /// The maximum size of a response that is stored for replay.
    static let storedAnswerBytes = 32 * 1_024
    /// How long requests with an idempotency key are retained, and how many.
    static let requestsKeptMs: Int64 = 86_400_000
    static let requestsKept = 2_000
    /// The maximum number of idempotent request outcomes held in memory during a store outage.
    static let unwrittenOutcomes = 256
    /// The history of jobs and requests is trimmed at this interval, or after this many new
    /// records.
    static let historyCheckEvery: Duration = .seconds(600)
    static let jobsBetweenChecks = 200
    /// How long a repeated request polls for the original request to start.
    static let reservationPolls = 15
    static let reservationPollMs = 100
    /// How long a repeated request waits for the original request's job. Equals the request
    /// timeout.
    static let firstJobWait: Duration = .seconds(60)
    /// The maximum number of unexpired certificates for one GlusterFS client.
    static let certificatesPerClient = 32
    static let certificatesRevoked = 4_096
    static let usersMax = 1_000
    static let userVolumesMax = 100
    static let userTokensMax = 32
    static let userTokenDaysMax = 3_650
    /// The lifetimes of a sign-in link and of a web session. `glustercli web --help` states both.
    static let webLinkSeconds: Int64 = 600
    static let webSessionSeconds: Int64 = 43_200
    /// The number of links that one user can get within a session's lifetime.
    static let webLinksMax = 100
    static let noteBytes = 200
    /// Audit records are retained per result, so failures and denials cannot evict successful
    /// changes.
    static let auditKept = 10_000
    static let auditOthersKept = 1_000
    /// On average, old records are trimmed once per this many new records.
    static let auditTrimOdds = 500
    /// The maximum number of records queued for the store. Further records are only logged.
    static let auditWaiting = 1_000
    /// The maximum number of records in one write.
    static let auditAtOnce = 32
    static let auditRetry: Duration = .seconds(2)
    /// How long a change waits for its audit record to be stored.
    static let auditBeginWait: Duration = .seconds(1)
    /// The timeout for writing the remaining records at shutdown.
    static let auditDrainTime: Duration = .milliseconds(400)
    /// How long an audit record waits for its job to finish.
    static let auditJobWait: Duration = .seconds(3_600)
    /// The size limit, per record, for the request's fields and for the values before and after.
    static let auditFieldsBytes = 2_048
    static let auditTextBytes = 400
    /// The fields of a longer request are not recorded.
    static let auditBodyBytes = 8 << 10
    static let auditListed = 100
    /// The timeout for one daemon's metrics. Prometheus waits 10 s for the whole scrape.
    static let scrapeWait: Duration = .seconds(3)
    /// The maximum number of plugins on one node.
    static let pluginsMax = 64
    static let pluginFileBytes = 8 << 20
    /// Clients try to reconnect to a brick every 3 s (GlusterFS rpc-clnt.c). After
    /// `reconnectSecondsMax`, stop waiting for a client that has not reconnected.
    static let reconnectSeconds: Int64 = 5
    static let reconnectSecondsMax: Int64 = 120
    /// The delay between checks for bricks that need a restart. It grows while none can restart.
    static let restartPause = Duration.seconds(1)
    static let restartPauseMax = Duration.seconds(10)
    static let restartsAtOnce = 8
    /// The maximum number of nodes and clients listed in one error.
    static let holdersNamed = 10
    /// Includes the current name and former names. Deleting a volume frees them all in one write.
    static let namesPerVolume = 16
    /// The delay between progress checks of a volume's task.
    static let taskPause = Duration.seconds(2)
    /// The planner scans all volumes, so it runs only once in this many passes.
    static let taskTurnsPerPlan = 4
    /// For this long after startup, a read waits for the mirror to sync if the store is reachable.
    static let justStarted = Duration.seconds(30)
    /// How long such a read waits: normally, and on a busy host.
    static let catchUp = Duration.seconds(3)
    static let busyCatchUp = Duration.seconds(10)
    /// A longer list is sent in parts of this size.
    static let volumesSentInOneGo = 250
    /// How long the last probe of a volfile can run past the time limit of its check.
    static let volfileProbe = Duration.seconds(2)
}
