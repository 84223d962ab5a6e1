@testable import Redaction
import Testing

/// The words around a value decide whether it is hidden; each pair differs in little else.
@Suite struct SecretContextTests {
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

  @Test(arguments: [("Tr0ub4dor&3", "<password-1>"), ("Tr0ub4dor&v=3", "<password-1>&v=3")])
  func aPasswordIsHiddenToItsEnd(written: String, shown: String) {
    var redactor = Redactor()
    #expect(redactor.redact("login with \(written) failed") == "login with \(shown) failed")
  }
}
