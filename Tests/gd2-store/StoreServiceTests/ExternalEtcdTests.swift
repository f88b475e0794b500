import GlusterModel
import Testing

@testable import StoreService

struct ExternalEtcdTests {
    private static func problems(_ change: (inout StoreConfiguration) -> Void) -> [String] {
        var configuration = StoreConfiguration()
        change(&configuration)
        return configuration.problems()
    }

    @Test(arguments: [
        ("https://10.0.0.5:2379", "https://10.0.0.5:2379", false),
        ("https://etcd1", "https://etcd1:2379", false),
        ("https://[fd00::5]:2379/", "https://[fd00::5]:2379", false),
        ("http://127.0.0.1:2379", "http://127.0.0.1:2379", true),
        ("http://[::1]:2379", "http://[::1]:2379", true),
        ("http://localhost:2379", "http://localhost:2379", true),
        ("http://127.example.org:2379", "http://127.example.org:2379", false),
    ])
    func parsesAnEndpoint(text: String, meant: String, isLoopback: Bool) throws {
        let url = try #require(EndpointURL(text))
        #expect(url.description == meant)
        #expect(url.isLoopback == isLoopback)
        let isTaken = Self.problems { $0.etcdEndpoints = [text] }.isEmpty
        #expect(isTaken == (url.isEncrypted || isLoopback))
    }

    @Test(arguments: [
        "", "10.0.0.5:2379", "ftp://h:1", "https://", "https://h:0", "https://h:x",
        "https://h:1/v3",
        "https://u@h:1", "https://h:1,https://i:1",
    ])
    func rejectsAnInvalidEndpoint(text: String) {
        #expect(EndpointURL(text) == nil)
        let problems = Self.problems { $0.etcdEndpoints = [text] }
        #expect(problems == ["invalid etcd-endpoints URL \"\(text)\": expected https://HOST:PORT"])
    }

    @Test func plaintextRequiresLoopbackOrEtcdInsecure() {
        let text = "http://10.0.0.5:2379"
        let problems = Self.problems { $0.etcdEndpoints = [text] }
        #expect(problems.count == 1)
        #expect(problems.first?.contains("set etcd-insecure = true") == true)
        #expect(
            Self.problems {
                $0.etcdEndpoints = [text]
                $0.etcdInsecure = true
            }.isEmpty)
    }

    @Test func reportsInconsistentSettings() {
        let endpoints = ["https://a:1", "https://a:1"]
        #expect(
            Self.problems { $0.etcdEndpoints = endpoints }
                == ["etcd-endpoints contains a duplicate URL"])
        #expect(
            Self.problems { $0.etcdCa = "/ca.pem" } == ["etcd-ca requires etcd-endpoints"])
        #expect(
            Self.problems {
                $0.etcdEndpoints = ["https://a:1"]
                $0.etcdKey = "key.pem"
            } == [
                "etcd-key \"key.pem\" is not an absolute path",
                "etcd-certificate and etcd-key must be set together",
            ])
        #expect(
            Self.problems { $0.etcdEndpoints = (1...17).map { "https://h\($0):1" } }
                == ["etcd-endpoints must have at most 16 URLs, got 17"])
    }

    // MARK: Admission

    private static let cluster = ClusterID(high: 9, low: 9)

    private static func admission(
        _ etcd: String? = nil, epoch: UInt64 = 4, ownData: Bool = false, joined: Bool = false,
        found: String = "aa", stored: UInt64?
    ) throws -> Admission {
        Admission.of(
            .init(etcd: found, epoch: stored.map { Epoch($0) }),
            for: .init(
                cluster: cluster, epoch: Epoch(epoch), etcd: etcd,
                hasOwnData: ownData, hasJoined: joined, stateDirectory: "/s"))
    }

    private static func refusal(_ admission: Admission) -> String {
        guard case .refused(let why) = admission else { return "\(admission)" }
        return why
    }

    @Test func foundsAClusterOnlyIfNoDataCanBeLost() throws {
        #expect(try Self.admission(stored: nil) == .founding)
        let own = Self.refusal(try Self.admission(ownData: true, stored: nil))
        #expect(own.contains("copy the configuration to the external etcd first"))
        #expect(own.contains("delete everything in /s"))
        #expect(
            Self.refusal(try Self.admission(joined: true, stored: nil)).contains(
                "the external etcd (ID aa) has no data for"))
        #expect(
            Self.refusal(try Self.admission("bb", stored: nil)).contains("cluster uses (ID bb)"))
        #expect(
            Self.refusal(try Self.admission("aa", stored: nil)).contains(
                "is missing from the external etcd"))
    }

    @Test func sameEtcdStaysAdmittedRegardlessOfEpoch() throws {
        for epoch in [UInt64(3), 4, 5] {
            #expect(try Self.admission("aa", stored: epoch) == .admitted)
        }
    }

    @Test func founderAdoptsTheStoreThatItCreated() throws {
        #expect(try Self.admission(stored: 4) == .taken)
    }

    /// A copy of the store may be outdated, so it is adopted only after an administrator raises its
    /// epoch.
    @Test func adoptsAnotherEtcdOnlyWithANewerEpoch() throws {
        for (etcd, own) in [("bb", false), (nil, true)] {
            #expect(try Self.admission(etcd, ownData: own, stored: 5) == .taken)
            for epoch in [UInt64(3), 4] {
                let why = Self.refusal(try Self.admission(etcd, ownData: own, stored: epoch))
                #expect(why.contains("cluster/epoch '{\"schema\":1,\"epoch\":5}'"))
            }
        }
        #expect(try Self.admission(joined: true, stored: 5) == .taken)
        #expect(Self.refusal(try Self.admission(joined: true, stored: 4)).contains("was stored in"))
    }
}
