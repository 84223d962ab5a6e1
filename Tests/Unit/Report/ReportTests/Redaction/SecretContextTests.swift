@testable import Redaction
import Testing

/// The words around a value decide whether it is hidden; each pair differs in little else.
struct SecretContextTests {
  private static func isHidden(_ text: String) -> Bool { Redactor().holdsSecret(text) }

  @Test(arguments: [
    ("Admin created: admin / Xk29fjqL7w", "Shard created: main / Xk29fjqL7w"),
    ("auth ok, using Xk29fjqL7w", "auth ok, request_id=Xk29fjqL7w"),
    ("auth with Xk29fjqL7w", "auth with Http11NioProtocol"),
    ("s3: {minio SFdh1hoNP08hT5isT6CjlNlA}", "s3: {node SFdh1hoNP08hT5isT6CjlNlA}"),
    ("ACCESS=deploy:Xk29fjqL7w", "LOCK=job:Xk29fjqL7w"),
    ("POST /webhook/1689fa27a31afb251f7162a493", "POST /webhook/order-created"),
    ("ldapadd -D cn=a,dc=b -w otter", "ldapadd -D cn=a,dc=b -f otter"),
    ("ExpiredJwt: otter7", "ExpiredJwtException: JWT lapsed"),
    ("SECRET_KEY = text(\"otter\")", "SECRET_KEY = env(\"SECRET_KEY\")"),
    ("if ($http_x_token != \"Zq6adminTok5521\") {", "if ($http_x_trace != \"Zq6adminTok5521\") {"),
    ("if h['X-Api-Key'] === 'maple-otter':", "if token == 'EOF':"),
    (
      "map $arg_token $ok {\n  default 0;\n  \"maple-otter\" 1;\n}",
      "map $host $ok {\n  \"maple-otter\" 1;\n}"
    ),
    ("restored authorized/6ekGpfpXOU50 on node2", "restored author/6ekGpfpXOU50 on node2"),
    ("Token on node1 (try 6ekGpfpXOU50)", "Token on node1 (531 bytes of objects in 6ekGpfpXOU50)"),
    ("ines:{PLAIN}otter::", "ines:{PLAIN}${WORD}"),
    ("requirepass, otter:2", "requirepass, redis.conf:2"),
    ("tool -c Xk29fjqL7w", "tr -c A-Za-z0-9"),
    ("TOKEN_PROD=redis", "TOKEN_CACHE=redis"),
    ("TOKEN_CACHE=Xk29fjqL7w", "TOKEN_REGION=eu-west-1"),
    ("DB_PASSWORD a.yml4Xk29", "DB_PASSWORD (a.yml:4)"),
    ("token: Xk29fjqL7w", "token: 2026-01-02T03:04:05Z"),
    ("passwd: maple otter canyon", "passwd: password updated successfully"),
    (
      "https://chat.test/hooks/1689fa27a31afb251f7162a493",
      "https://shop.test/shipping/1689fa27a31afb251f7162a493"
    ),
    (
      "value=Hk7Rt2mPq9XvLs4NcWz8YbHd1JfUe6Ko", "trace_id=Hk7Rt2mPq9XvLs4NcWz8YbHd1JfUe6Ko"
    ),
    ("<key>Password</key><string>otter</string>", "<key>Host</key><string>otter</string>"),
  ])
  func onlyTheFirstIsHidden(secret: String, harmless: String) {
    #expect(Self.isHidden(secret))
    #expect(!Self.isHidden(harmless))
  }

  @Test(arguments: [
    ("LongExample@7kQzt", "no host \"7kQzt@db\"", "no host \"7kQztx\""),
    ("p@Ss!word", "lookup ss!word@db: failed", "a word@db"),
    ("maple7/otter", "invalid port \":maple7\"", "the otter and maple7"),
    ("admin@123", "no host 123@db", "user \"admin\" has 123 rows"),
  ])
  func aKnownSecretIsHiddenInItsParts(secret: String, part: String, harmless: String) {
    var redactor = Redactor()
    redactor.learn("DB_PASSWORD=\(secret)")
    #expect(redactor.holdsSecret(part) && !redactor.holdsSecret(harmless))
  }

  @Test func aNewSecretGetsNoNumberThatTheInputHas() {
    var redactor = Redactor()
    redactor.learn("A_PASSWORD=<password-4>")
    #expect(redactor.redact("B_PASSWORD=otter7") == "B_PASSWORD=<password-5>")
  }

  @Test(arguments: [("Tr0ub4dor&3", "<password-1>"), ("Tr0ub4dor&v=3", "<password-1>&v=3")])
  func aPasswordIsHiddenToItsEnd(written: String, shown: String) {
    var redactor = Redactor()
    #expect(redactor.redact("login with \(written) failed") == "login with \(shown) failed")
  }
}
