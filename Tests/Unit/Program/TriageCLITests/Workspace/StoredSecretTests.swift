import Basics
import Findings
import Foundation
import Redaction
import TestSupport
import Testing

@testable import Collecting
@testable import TriageCLI

/// A diagnosis stores hashes in place of secrets, and what it stores expires.
struct StoredSecretTests {
  private static let compose = """
    services:
      api:
        image: shop:1
        env_file: [.env]
        command: serve --password=inCommand71x
        environment:
          CACHE_URL: redis://app:inAddress72x@cache/0
        volumes: ['./conf:/etc/shop:ro']

    """
  private static let settings = "a = 1\nb = 2\npassword = hunter2\nc = 3\ncolour = red\n"
  private static let fence = "-----"
  private static let files = [
    "compose.yaml": compose,
    ".env": "API_TOKEN=inToken73q8Zr2tYb\nPARTNER=inUnknown-value\nLOG_LEVEL=info\n",
    "conf/shop.conf": settings,
    "conf/shop.json": #"{"owner": "inMailbox@bücher.de", "phone": "+44-7700-900106"}"#,
    "conf/users": "ann:inAccounts\n",
    "conf/htpasswd": "bob:$apr1$inHashes$Zr2tYb6cHn4wq8Zr2tYb6c\n",
    "conf/account.json":
      #"{"private_key": "\#(fence)BEGIN PRIVATE KEY\#(fence)\ninJSON74ADANBgkqhkiG9w0BAQEFAASC\n"}"#,
    "conf/tls.yaml": """
    tls: |
      \(fence)BEGIN PRIVATE KEY\(fence)
      inYAML75ADANBgkqhkiG9w0BAQEFAASC
      \(fence)END PRIVATE KEY\(fence)

    """,
  ]
  private static let secrets = [
    "inCommand", "inAddress", "inToken", "inUnknown", "hunter2", "inAccounts", "inHashes", "inJSON",
    "inYAML", "inMailbox", "7700-900106",
  ]
  private static let served = #"10.0.0.1 - - "GET /items HTTP/1.1" 200 15"#

  private let project: MadeProject
  private let store: MemoryStore
  private let path: String

  init() throws {
    project = try MadeProject(Self.compose)
    project.remembers = true
    for (name, text) in Self.files { try project.save(name, text) }
    try project.add("api", log: Self.served)
    _ = project.report()
    store = try #require(MemoryStore(project.terminal.environment))
    path = try #require(StateFolder.paths(in: store.folder).first)
  }

  /// The secrets that any file of the state folder has.
  private func storedSecrets() throws -> [String] {
    try Self.secrets.filter { secret in try project.shell("grep -rq \(secret) ../state") == 0 }
  }

  private func fail(_ name: String, _ edits: [String: String], log: String = "giving up") throws {
    let text = edits.reduce(Self.files[name] ?? "") { text, edit in
      text.replacing(edit.key, with: edit.value)
    }
    try project.save(name, text, at: 197)
    project.removeContainers()
    try project.add("api", exit: 1, log: log)
  }

  private func memory() -> ProjectMemory? {
    if case .memory(let memory) = store.read(path) { memory } else { nil }
  }

  private func runAnyCommand() {
    _ = ExplainCommand.run(arguments: ["container/crashes"], terminal: project.terminal)
  }

  /// Stores the present state as an earlier release did, and deletes the key.
  private func storePlainly(version: Int) throws {
    var plain = try #require(memory())
    let names = Self.files.mapValues { text in String(FNV.hash(text.utf8), radix: 16) }
    plain.schema = ProjectMemory.schemaPrefix + "\(version)"
    (plain.fingerprint, plain.coversPersonalData) = (nil, nil)
    plain.services["api"]?[0].files = names
    plain.texts = Dictionary(Self.files.map { name, text in (names[name] ?? "", text) }) { $1 }
    try JSONEncoder().encode(plain).write(to: URL(filePath: path))
    try FileManager.default.removeItem(atPath: store.keyFile.path)
  }

  @Test func theHashIsSipHash() throws {
    let key = try #require(HashKey(Array(0..<16)))
    #expect(key.hash(ArraySlice(0..<15)) == 0xa129_ca61_49be_45e5)
    #expect(key.hash([]) == 0x726f_db47_dd0e_0e31)
    #expect(HashKey(key.bytes)?.hash("a") == key.hash("a") && HashKey().hash("a") != key.hash("a"))
  }

  @Test func aGoodStateHasAllFilesAndNoSecret() throws {
    #expect(memory()?.services["api"]?.first?.files.keys.sorted() == Self.files.keys.sorted())
    #expect(try storedSecrets() == [])
    #expect(try project.shell("grep -rq 'colour = red' ../state") == 0)
  }

  @Test func theKeyIsPrivate() throws {
    let attributes = try FileManager.default.attributesOfItem(atPath: store.keyFile.path)
    #expect(attributes[.posixPermissions] as? Int == 0o600)
  }

  @Test func aFaultStoresNoSecretEither() throws {
    let values = "inToken73q8Zr2tYb inUnknown-value inAddress72x"
    let log = "10.0.0.1 - - \"GET /items HTTP/1.1\" 500 15\nValueError: cannot use \(values)\n"
    try fail(
      ".env", ["inUnknown-value": "inUnknown-value\nOTHER=inUnknown-second"],
      log: String(repeating: log, count: 5))
    #expect(project.report().hasPrefix("FAULTY"))
    #expect(try project.shell("test -d ../state/logtriage/history") == 0)
    #expect(try storedSecrets() == [])
  }

  @Test(arguments: [
    ("conf/shop.conf", "hunter2", "hunter3", 3), (".env", "inToken73", "other84", 1),
    (".env", "inUnknown", "other", 2), ("compose.yaml", "inAddress72x", "other85y", 7),
    ("conf/tls.yaml", "inYAML75", "other866", 3),
  ])
  func aChangedSecretIsNamedAndNotReverted(name: String, old: String, new: String, line: Int) throws
  {
    try fail(name, [old: new])
    let report = project.report()
    #expect(report.contains("\(name):\(line)") && !report.contains("Revert"), "\(report)")
    #expect(!project.report("--json", "--no-redact").contains("Sealed"))
  }

  @Test(arguments: [
    ["hunter2": "hunter3", "red": "blue"],
    ["hunter2": "hunter3", "red": "blue", "1\nb = 2": "1\nb = 2\nd = 4", "c = 3\n": ""],
  ])
  func anEditBesideAChangedSecretIsReverted(edits: [String: String]) throws {
    try fail("conf/shop.conf", edits, log: "FATAL: unknown colour 'blue'")
    let script = FixCommand.run(
      arguments: ["-f", project.path + "/compose.yaml", "--no-redact"], terminal: project.terminal
    ).output
    #expect(script.contains("colour = red") && !script.contains("Sealed"), "\(script)")
  }

  @Test(arguments: [
    ("run -pinCommand71x -h db\n", "run -pinCommand71x -h bd\n"),
    ("run inCommand71x\n", "run 'inCommand71x'\n"), ("a\n inCommand71x", "b\n inCommand71x\n"),
  ])
  func anUnchangedSecretIsTakenFromThePresentFile(former: String, present: String) {
    let (key, bytes) = (HashKey(), Array(former.utf8))
    let sealed = SealedText(sealing: bytes.ranges(of: "inCommand71x".utf8), of: bytes, key: key)
    #expect(!sealed.text.contains("inCommand"))
    #expect(sealed.opened(by: present, key: key).text == former)
    #expect(sealed.opened(by: present.replacing("71", with: "17"), key: key).hasSeals)
  }

  @Test(arguments: [("inToken73q8Zr2tYb", true), ("inToken73q8Zr2tYc", false)])
  func viewHidesAFormerSecret(word: String, isHidden: Bool) throws {
    try fail(".env", ["inToken73q8Zr2tYb": "other84s7Kd3vXc9m"], log: "got \(word)")
    let lines = ViewCommand.run(arguments: ["-p", "shop"], terminal: project.terminal).output
    #expect(lines.contains("got ") && lines.contains(word) != isHidden, "\(lines)")
  }

  @Test(arguments: [1, 2]) func anyCommandConvertsAPlainState(version: Int) throws {
    let before = try #require(memory()?.services["api"]?.first)
    try storePlainly(version: version)
    #expect(try storedSecrets() == Self.secrets)
    store.noteUse(of: path, secondsAgo: 86_400)
    runAnyCommand()
    #expect(try storedSecrets() == [])
    #expect(try project.shell("test -n \"$(find '\(path)' -mmin +600)\"") == 0)
    var after = try #require(memory()?.services["api"]?.first)
    #expect(after.files.keys.sorted() == before.files.keys.sorted())
    (after.files, after.identity) = (before.files, before.identity)
    #expect(after == before)
  }

  /// Version 0.3.0 sealed the secrets, but neither addresses nor phone numbers.
  @Test func anyCommandSealsThePersonalDataOfAnEarlierStateAndNothingElse() throws {
    let present = try #require(memory())
    var earlier = present
    let name = try #require(present.services["api"]?.first?.files["conf/shop.json"])
    (earlier.coversPersonalData, earlier.texts[name]) = (nil, Self.files["conf/shop.json"])
    try JSONEncoder().encode(earlier).write(to: URL(filePath: path))
    #expect(try storedSecrets() == ["inMailbox", "7700-900106"])
    runAnyCommand()
    #expect(try storedSecrets() == [])
    #expect(memory() == present)
  }

  @Test func aConvertedStateStillExplainsAnEdit() throws {
    try storePlainly(version: 2)
    try fail("conf/shop.conf", ["red": "blue"], log: "FATAL: unknown colour 'blue'")
    #expect(project.report().contains("Revert the change of conf/shop.conf:5"))
    #expect(try project.json("changes").count == 1)
  }

  @Test func aStateThatIsCutOffKeepsNoSecret() throws {
    try #"{"schema":"logtriage.good-states/2","texts":{"a":"hunter2"#
      .write(toFile: path, atomically: false, encoding: .utf8)
    runAnyCommand()
    #expect(try storedSecrets() == [])
  }

  @Test func aStateWithoutItsKeyShowsNoChange() throws {
    try FileManager.default.removeItem(atPath: store.keyFile.path)
    let outcome = project.run()
    #expect(outcome.errors.contains("is lost") && !outcome.output.contains("changed"), "\(outcome)")
    #expect(!project.run().errors.contains("is lost"))
  }

  @Test(arguments: [(29.0, true), (31, false)])
  func anyCommandDeletesAnUnusedState(days: Double, isKept: Bool) {
    store.noteUse(of: path, secondsAgo: days * 86_400)
    runAnyCommand()
    #expect((memory() != nil) == isKept)
  }

  @Test func aStateThatExplainsAFaultIsInUse() throws {
    store.noteUse(of: path, secondsAgo: 29 * 86_400)
    try fail("conf/shop.conf", ["red": "blue"])
    _ = project.report()
    #expect(try project.shell("test -n \"$(find '\(path)' -mmin -60)\"") == 0)
  }

  @Test(arguments: [(29, 2), (31, 1)]) func aReplacedStateExpires(days: Int64, left: Int) throws {
    var stored = try #require(memory())
    var next = try #require(stored.services["api"]?.first)
    next.identity &+= 1
    stored.add(next, of: "api")
    stored.dropExpired(at: next.firstSeen.adding(seconds: days * 86_400))
    #expect(stored.services["api"]?.count == left)
  }
}
