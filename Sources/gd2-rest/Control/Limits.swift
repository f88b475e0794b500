/// The limits of changes, jobs and reads. Those of HTTP are in the gateway.
enum Limits {
    /// Host names of one request that no peer is known by.
    static let hostsLookedUp = 64
    /// The lease behind a session: how long a dead gd2-rest's locks stay.
    static let sessionTTL: Duration = .seconds(8)
    /// A session stays this long after its last use. In a large cluster, so many always do.
    static let sessionKeptFor: Duration = .seconds(600)
    static let sessionsStanding = 5
    static let sessionRetryMs = 100
    /// How long a change waits for a session: if the store refuses, and if it is slow to answer.
    static let sessionWait: Duration = .milliseconds(2_500)
    static let sessionAnswerWait: Duration = .seconds(30)
    static let sessionPoll: Duration = .milliseconds(5)
    /// A change waits this long for a view that is current.
    static let freshWait: Duration = .milliseconds(1_500)
    /// And this long when gd2-store says that what keeps changes off will pass: voters choose who
    /// leads, or etcd is started anew.
    static let passingWait: Duration = .seconds(6)
    /// But only this long when gd2-store says that there is none.
    static let refusalGrace: Duration = .milliseconds(300)
    /// gd2-store's word that it takes changes holds this long: it notices a loss later than that.
    static let writableFor: Duration = .milliseconds(500)
    static let freshPoll: Duration = .milliseconds(50)
    /// What a read waits for other programs and nodes; then it answers with what is known.
    static let readWait: Duration = .milliseconds(800)
    /// What changes and doctor wait for other programs on a busy host, which are late there.
    static let busyWait: Duration = .seconds(8)
    /// Of that, what it waits for gd2-store's word on who can be asked at all.
    static let probesWait: Duration = .milliseconds(200)
    /// How long a request to run a task waits for the task to end, and how often it checks.
    static let taskRunWait: Duration = .seconds(40)
    static let taskRunPoll: Duration = .milliseconds(200)
    /// Of what a workflow reports; all nodes get each job.
    static let jobTextMax = 500
    /// For a feature's own lock. The change itself needs the rest of a request's time.
    static let featureLockWait: Duration = .seconds(20)
    /// Writes whose events are kept, and how long.
    static let eventsKept = 5_000
    static let eventsKeptMs: Int64 = 7 * 86_400_000
    /// That many more are let come before the old ones go.
    static let eventsSurplus = 200
    /// In one answer.
    static let eventsListed = 1_000
    /// A stream says that it is there, so that neither end takes it for broken.
    static let streamPulse: Duration = .seconds(15)
    /// Webhooks of one cluster, and the bytes of a URL, token or secret.
    static let webhooksMax = 64
    static let webhookFieldBytes = 4_096
    /// A webhook that doesn't take an event is asked again after this time, with the next pulse.
    static let webhookPause: Duration = .seconds(10)
    /// Events that a webhook takes before that is written down.
    static let eventsSent = 100
    /// Refused events that are kept of a webhook.
    static let refusalsKept = 20
    /// A port of another node is tried so long, and its answer is on the way.
    static let portTrial: Duration = .seconds(1)
    /// A node has this long to answer a feature's question.
    static let questionWait: Duration = .seconds(10)
    /// Volumes whose bricks doctor asks for at once; of others it takes the nodes' last reports.
    static let doctorVolumes = 64
    /// The number of offline bricks whose directories the doctor examines.
    static let doctorDirectories = 16
    static let directoryWait = Duration.seconds(3)
    /// Of join tokens and pairing codes, when the request names none.
    static let tokenSeconds = 3_600
    static let tokenSecondsMax = 30 * 86_400
    static let tokenUsesMax = 1_000
    /// A node that has answered no probe for so long is not waited for. One probe may be lost, and
    /// a busy node be late.
    static let silentAfter: Duration = .seconds(3)
    /// A node whose answer to a probe took so long is slow.
    static let slowFrom: Duration = .seconds(1)
    /// Who is silent is asked again so often while nodes are waited for.
    static let silentEvery: Duration = .seconds(1)
    /// A clock that is off by more than this is warned of.
    static let skewWarning: Duration = .seconds(1)
    /// A newest snapshot that is older is warned of.
    static let snapshotOldHours: Int64 = 48
    /// An authority that ends within so many days is warned of.
    static let authorityEndDays: Int64 = 365
    static let takeOverEveryMs = 1_000
    /// So many of these looks are left out while nothing runs or changes.
    static let takeOversSkipped = 59
    static let stepTimeout: Duration = .seconds(40)
    /// How long a new peer may take until it can have bricks, and how often it is asked.
    static let newPeerReady: Duration = .seconds(15)
    static let newPeerEvery: Duration = .milliseconds(200)
    /// A gd2-brickd that does not answer within this time is not just being started anew.
    static let brickdStart: Duration = .seconds(5)
    /// A step that is not done within this time is asked after so.
    static let brickdQuiet: Duration = .seconds(1)
    /// A node that does not clean up within this time does so by itself later.
    static let cleanUpPatience: Duration = .seconds(10)
    static let stepRetryMs = 500
    /// Writes that prepare a commit and go into it; more go before it, one by one.
    static let preparedWithCommit = 32
    /// Retries of a step that must be done, an undo for one, come further and further apart.
    static let stepRetryMaxMs = 30_000
    /// A small write that is not answered is made again for so long, with this between.
    static let writeWait: Duration = .seconds(8)
    static let writeRetry: Duration = .milliseconds(200)
    /// A store that does not answer is asked this often before a transaction is left to the next.
    static let storeTries = 10
    /// Read your writes.
    static let mirrorWait: Duration = .seconds(3)
    static let optionsAtOnce = 500
    static let groupDescriptionBytes = 1_024
    /// Transactions, or jobs, of dead coordinators that are taken in one go.
    static let takeOversAtOnce = 16
    /// One that another has is tried again later and later, up to this.
    static let takeOverRetryMaxMs = 30_000
    /// How long a client waits for the end of what another has taken over.
    static let takenWait: Duration = .seconds(20)
    /// A lock whose taking ended unclear is looked for this often.
    static let abandonedLooks = 60
    /// Ended jobs that are kept, and how long.
    static let jobsKept = 500
    static let jobsKeptMs: Int64 = 7 * 86_400_000
    /// What is kept of a message why a job failed.
    static let jobMessageBytes = 4_096
    /// Longest wait of one `GET /v1/jobs/{id}?wait=`.
    static let jobWaitSeconds = 60
    /// Nodes that one replacement of a brick fences, and those whose leases its commit compares.
    static let fencesMax = 8
    static let holdersCompared = 64
    /// How long to wait for a dead node's lease to expire. Leases last up to 20 s, and each newly
    /// elected etcd leader restarts them (lease/lessor.go, `Promote`).
    static let leaseEnd: Duration = .seconds(30)
    /// How long the bricks of a node may take to stop, or to be online again after a maintenance.
    static let maintenanceWait: Duration = .seconds(60)
    static let maintenancePoll: Duration = .milliseconds(300)
    static let idempotencyKeyBytes = 128
    /// A longer answer is not kept for a request that is repeated.
    static let storedAnswerBytes = 32 * 1_024
    /// Requests with a key are known this long, and this many of them.
    static let requestsKeptMs: Int64 = 86_400_000
    static let requestsKept = 2_000
    /// The maximum number of idempotent request outcomes held in memory during a store outage.
    static let unwrittenOutcomes = 256
    /// Old jobs and requests are looked for after this time, or so many new ones.
    static let historyLookEvery: Duration = .seconds(600)
    static let begunBetweenLooks = 200
    /// A repeated request waits so long for the first one to begin.
    static let reservationPolls = 15
    static let reservationPollMs = 100
    /// How long a repeated request waits for the first one's job: the time limit of a request.
    static let firstJobWait: Duration = .seconds(60)
    /// Of GlusterFS's clients, that have not expired.
    static let certificatesPerClient = 32
    static let certificatesRevoked = 4_096
    static let usersMax = 1_000
    static let userVolumesMax = 100
    static let userTokensMax = 32
    static let userTokenDaysMax = 3_650
    static let noteBytes = 200
    /// Audit records of each result: failures and refusals don't push out changes that were made.
    static let auditKept = 10_000
    static let auditOthersKept = 1_000
    /// Old records are removed after one in so many new ones.
    static let auditTrimOdds = 500
    /// Records that wait for the store; further ones are only in the log.
    static let auditWaiting = 1_000
    /// In one write.
    static let auditAtOnce = 32
    static let auditRetry: Duration = .seconds(2)
    /// The timeout for writing the remaining records at shutdown.
    static let auditDrainTime: Duration = .milliseconds(400)
    /// How long the end of a job is waited for.
    static let auditJobWait: Duration = .seconds(3_600)
    /// Of a request's fields, and of the values before and after it, in one record.
    static let auditFieldsBytes = 2_048
    static let auditTextBytes = 400
    /// The fields of a longer request are not recorded.
    static let auditBodyBytes = 8 << 10
    static let auditListed = 100
    /// For the metrics of one program. Prometheus waits 10 s for all.
    static let scrapeWait: Duration = .seconds(3)
    /// Of one node.
    static let pluginsMax = 64
    static let pluginFileBytes = 8 << 20
    /// Clients try a lost brick every 3 s (GlusterFS rpc-clnt.c). One that is not back after the
    /// longer time is not waited for.
    static let reconnectSeconds: Int64 = 5
    static let reconnectSecondsMax: Int64 = 120
    /// Between looks at bricks that wait for a restart; it grows while none can be restarted.
    static let restartPause = Duration.seconds(1)
    static let restartPauseMax = Duration.seconds(10)
    static let restartsAtOnce = 8
    /// Nodes and clients that one refusal names.
    static let holdersNamed = 10
    /// The present one and former ones; a deletion frees all in one write.
    static let namesPerVolume = 16
    /// Between two looks at how far a volume's task is.
    static let taskPause = Duration.seconds(2)
    /// The planner goes through all volumes, so it is not asked each time.
    static let taskTurnsPerPlan = 4
    /// For so long after the start, a read waits for the first view of a store that answers.
    static let justStarted = Duration.seconds(30)
    /// How long it waits, and how long on a busy host.
    static let catchUp = Duration.seconds(3)
    static let busyCatchUp = Duration.seconds(10)
    /// A longer list is sent in parts of this size.
    static let volumesSentInOneGo = 250
    /// How long the last probe of a volfile can run past the time limit of its check.
    static let volfileProbe = Duration.seconds(2)
}
