import Findings
@testable import Redaction
import Testing

/// A secret is hidden to its end and no further, also where text is coloured, cut or interpolated.
struct SecretExtentTests {
  private static func redacted(_ text: String, knowing settings: String = "") -> String {
    var redactor = Redactor()
    redactor.learn(settings)
    return redactor.redact(text)
  }

  @Test(arguments: ["&", ";", ")", ",", " ", "<", "]", "'"])
  func punctuationDoesNotEndAValue(mark: String) {
    #expect(
      Self.redacted("refused with ROOT_PASSWORD=Ds3HvM\(mark)6SOhHoz after 2 tries")
        == "refused with ROOT_PASSWORD=<password-1> after 2 tries")
  }

  @Test(arguments: [
    "GET /a?password=@&user=app", "Server=db;Password=@;User Id=sa", "Login(password=@), done",
    "with password=@, then retried", "cache:6379,password=@,ssl=False", "{Password:@ Port:5432}",
    "docker run -e DB_PASSWORD=@ postgres", "PGPASSWORD=@ psql -h db",
    "\u{1b}[36mpassword\u{1b}[0m=\u{1b}[35m@\u{1b}[0m user=app",
    #"{"log":"\u003cpassword\u003e@\u003c/password\u003e\n"}"#,
  ])
  func whatFollowsAValueStays(form: String) {
    #expect(
      Self.redacted(form.replacing("@", with: "Walnut49c"))
        == form.replacing("@", with: "<password-1>"))
  }

  @Test(arguments: [
    "[SendWorker:188978561024:QuorumCnxManager$SendWorker@688]", "[LeaseRenewer:ops@node-41:9000]",
    #"sed -e 's|\(:\/\/[^:@/]*:\)[^@/]*@|\1$word@|'"#, "DB_PASSWORD: ${DB_PASSWORD:-<password-1>}",
  ])
  func whatOnlyHasTheFormOfALoginStays(text: String) {
    #expect(Self.redacted(text) == text)
  }

  @Test(arguments: [
    "SHARED_SECRET: ${SHARED_SECRET:-#}", "postgres://${DB_USER:-shop}:${DB_PASSWORD:-#}@db/shop",
    "postgres://${DB_USER:-shop}:#@db/shop", "create_superuser('ann', '', '#')",
  ])
  func theSyntaxAroundAPasswordStays(form: String) {
    let shown = Self.redacted(form.replacing("#", with: "marblecobalt"))
    #expect(shown.replacing(/<[a-z]+-1>/, with: "#") == form)
  }

  @Test func theDefaultOfAVariableMayBeAWholeLogin() {
    #expect(!Self.redacted("postgres://${LOGIN:-app:marblecobalt}@db/shop").contains("marble"))
  }

  @Test func aURLOfVariablesHasNoPassword() {
    let url = "postgres://${DB_USER:-shop}:${DB_PASSWORD}@db/shop"
    #expect(Self.redacted(url) == url)
  }

  @Test func wordsBetweenAProgramAndItsPasswordAreScanned() {
    #expect(
      Self.redacted("mongosh mongodb://a:Walnut49c@db/x -p Meadow77x")
        == "mongosh mongodb://a:<password-1>@db/x -p <password-2>")
  }

  @Test(arguments: [
    "postgres://app:@@db:5432/shop", "password: @", "mysql -uroot -p@ shop", #"{"token": "@"}"#,
    "echo @ | docker login --password-stdin",
  ])
  func noCutExposesASecret(form: String) {
    let line = "a b c \(form.replacing("@", with: "Walnut49c258eXyZq", maxReplacements: 1)) d e f"
    let parts = (0...line.count).flatMap { [line.prefix($0), line.suffix($0)] }
    let shown = parts.map { Self.redacted(SecretCut.text($0)) }
    #expect(shown.filter { $0.contains("Wal") || $0.contains("yZq") } == [])
  }

  @Test func aCutAwayFromSecretsKeepsEveryCharacter() {
    let line = "a password=Walnut49c, größe 12 objects"
    #expect(SecretCut.text(line.prefix(27)) == "a password=Walnut49c, größe")
    #expect(SecretCut.text(line.suffix(9)) == "2 objects")
  }

  @Test func aLongSampleLosesThePasswordAtItsEnd() {
    let line = String(repeating: "ab ", count: 124) + "postgres://app:Walnut49c258eXyZq@db/shop"
    #expect(Evidence(source: "a", text: line).text.hasSuffix("postgres://app:…"))
  }

  @Test(arguments: [
    ("tried Walnut49…", "tried <password-1>…"), ("a … 258eXyZq failed", "a … <password-1> failed"),
    ("tried Walnut tree…", "tried Walnut tree…"),
  ])
  func aKnownSecretIsFoundBesideACut(text: String, expected: String) {
    #expect(Self.redacted(text, knowing: "DB_PASSWORD=Walnut49c258eXyZq") == expected)
  }

  @Test(arguments: [
    (
      "Wal7$nut49c258e", "the variable nut49c258e is not set",
      "the variable <password-1> is not set"
    ),
    ("Pa7$word", #"The "word" variable is not set"#, #"The "<password-1>" variable is not set"#),
    ("Pa7$word", "a word of a sentence", "a word of a sentence"),
    ("${DB_SECRET}", "DB_SECRET is not set", "DB_SECRET is not set"),
  ])
  func thePartThatComposeTakesForAVariableIsHidden(value: String, text: String, expected: String) {
    #expect(Self.redacted(text, knowing: "DB_PASSWORD: \(value)") == expected)
  }

  @Test(
    arguments: ["Token", "Passwords", "ApiKey", "Password"],
    ["120345", "weaviate-node1 120, weaviate-node2 118", "2 of 3 shards READONLY"])
  func aCollectionKeepsItsCounts(name: String, counts: String) {
    var redactor = Redactor(keeping: [name])
    #expect(redactor.redact("\(name): \(counts)") == "\(name): \(counts)")
    #expect(!redactor.redact("\(name): Walnut49c").contains("Walnut49c"))
  }

  @Test(arguments: ["Token", "Passwords"], ["12 copied, 3 were there already", "would be made"])
  func aCollectionThatIsNotKnownKeepsItsLine(name: String, rest: String) {
    #expect(Self.redacted("  \(name): \(rest)") == "  \(name): \(rest)")
  }
}
