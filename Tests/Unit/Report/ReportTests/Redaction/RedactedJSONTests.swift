@testable import Redaction
import Testing

/// `docker inspect` in a bundle has to stay JSON.
struct RedactedJSONTests {
  @Test(arguments: [
    "[\n  \"DB_PASSWORD=\",\n  \"A=b\"\n]", #"["DB_PASSWORD=","A=b"]"#, #"["DB_PASSWORD="]"#,
    "{\n  \"password-app_default\": {\n    \"a\": 1\n  }\n}", "{\n  \"secret\": {},\n  \"a\": 1\n}",
  ])
  func syntaxIsNoSecret(text: String) {
    var redactor = Redactor()
    #expect(redactor.redact(text) == text)
  }

  @Test(arguments: [#"["DB_PASSWORD=hunter22","A=b"]"#, #"sh -c "DB_PASSWORD="hunter22" run""#])
  func aValueStillIs(text: String) {
    var redactor = Redactor()
    #expect(!redactor.redact(text).contains("hunter22"))
  }
}
