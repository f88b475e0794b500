import FeatureModel
import Testing

@testable import FeatureNode

@Suite struct AuthorizedKeyTests {
    @Test func anAdministratorsOwnKeysAreNeverListed() {
        let keys: [String] = (0..<5).map { "AAAA" + String(repeating: "\($0)", count: 60) + "/+=" }
        let output = """
            geo #command="exec python3 login.py /lib/gsyncd",restrict ssh-ed25519 \(keys[0]) x
            root command="tar ${SSH_ORIGINAL_COMMAND#* }" ssh-rsa \(keys[1]) root@h1
            root ssh-rsa \(keys[2]) root@h1
            root ssh-rsa \(keys[3]) /gsyncd
            root command="tar c /etc" ssh-rsa \(keys[4])
            """
        let found = AuthorizedKeyFiles.parse(output, sessions: [keys[2]: "s1_gv0"])
        let expected = [
            AuthorizedKey(user: "geo", key: keys[0]), AuthorizedKey(user: "root", key: keys[1]),
            AuthorizedKey(user: "root", key: keys[2], session: "s1_gv0"),
        ]
        #expect(found == expected)
        #expect(expected[1].id == "111111111111")
    }
}
