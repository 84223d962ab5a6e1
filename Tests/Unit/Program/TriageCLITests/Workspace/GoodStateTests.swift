@testable import TriageCLI
import Collecting
import Diagnosis
import Foundation
import Testing

/// A stack that was seen well is compared with that state after an edit.
struct GoodStateTests {
  private static let compose = """
    services:
      api:
        image: shop:1
        volumes: ['./shop.conf:/etc/shop.conf:ro', './shop.py:/app/shop.py:ro']
    """
  private static let settings = "workers = 2\ncolour = red\npassword = Kx93hiddenPw\n"
  private static let served = #"10.0.0.1 - - "GET /items HTTP/1.1" 200 15"#

  private let project: MadeProject

  init() throws {
    project = try MadeProject(Self.compose)
    project.remembers = true
    try project.save("shop.conf", Self.settings)
    try project.save("shop.py", "serve(1)\n")
    try project.add("api", log: Self.served)
    _ = project.report()
  }

  private func deploy(_ old: String, _ new: String, exit: Int? = 1, log: String = "giving up")
    throws
  {
    try project.save("shop.conf", Self.settings.replacing(old, with: new), at: 197)
    project.removeContainers()
    try project.add("api", exit: exit, log: log)
  }

  private var storeFile: String {
    get throws {
      let folder = project.statePath + "/logtriage/good/"
      return folder + (try #require(FileManager.default.contentsOfDirectory(atPath: folder).first))
    }
  }

  @Test(arguments: [
    ("OSError: [Errno 24] Too many open files", false), ("FATAL: unknown colour 'blue'", true),
  ])
  func onlyAChangeThatTheErrorPointsToIsLaidOutAsEvidence(log: String, isEvidence: Bool) throws {
    try deploy("red", "blue", log: log)
    let report = project.report()
    #expect(report.contains("changed: shop.conf:2") == isEvidence, "\(report)")
    #expect(report.contains("note: shop.conf:2 (colour) was saved") != isEvidence, "\(report)")
  }

  @Test(arguments: [true, false])
  func aMissingTableFollowsFromADroppedVolumeOnly(isDropped: Bool) throws {
    let (volume, other) = ("    volumes: [/srv/store]\n", "    cpu_shares: 512\n")
    let compose = "services:\n  api:\n    image: shop:1\n" + volume + other
    let mount = #"{"Type":"volume","Name":"v","Destination":"/srv/store","RW":true}"#
    let project = try MadeProject(compose)
    project.remembers = true
    try project.add("api", mount: mount, log: Self.served)
    _ = project.report()
    try project.save(
      "compose.yaml", compose.replacing(isDropped ? volume : other, with: ""), at: 197)
    project.removeContainers()
    try project.add(
      "api", exit: 1, mount: isDropped ? "" : mount, log: "FATAL no such table: orders")
    let report = project.report()
    #expect(report.contains(isDropped ? "[compose/changed]" : "database-not-prepared"), "\(report)")
  }

  @Test func theChangedLineIsTheCause() throws {
    try deploy("= 2", "= 0")
    let report = project.report()
    #expect(report.contains("1 - workers = 2\n  1 + workers = 0\n"), "\(report)")
    #expect(
      report.contains("worked without it") && report.contains("Revert the change of shop.conf:1"))
  }

  @Test(arguments: [("= 2", false), ("= 1", true)])
  func textThatWasSeenToFailIsNoStateToGoBackTo(failing: String, isBlamed: Bool) throws {
    try deploy("= 2", failing)
    _ = project.report()
    try deploy("= 2", "= 0")
    let report = project.report()
    #expect(report.contains("Revert") == isBlamed, "\(report)")
    #expect(report.contains("worked without it") == isBlamed, "\(report)")
  }

  /// The effect of the first remedy, if `fix --apply` would carry it out.
  private func effect() throws -> String? {
    try project.json("remedies").first { $0["automatic"] as? Bool == true }?["effect"] as? String
  }

  @Test(
    arguments: [
      ("colour", "colur", "FATAL: what is colur?", "corrects"),
      ("colour", "colur", "giving up", "reverts"),
      ("red", "reds", "FATAL: what is reds?", "reverts"),
      ("= red", "= 'red", "FATAL: bad syntax in /etc/shop.conf", "corrects"),
      ("= red", "= 'red", "giving up", "reverts"),
      ("colour", ";colour", "FATAL: bad syntax in /etc/shop.conf", "reverts"),
      ("= 2", "= 200", "FATAL: 200 is too many", "reverts"),
      ("password =", "pasword =", "FATAL: what is pasword?", "corrects"),
      ("hiddenPw", "hiddenPw2", "giving up", nil),
      ("password = Kx93hiddenPw\n", "", "giving up", nil),
      ("colour", "db_name = other\ncolour", "giving up", nil),
    ] as [(String, String, String, String?)])
  func theEffectFollowsTheChange(old: String, new: String, log: String, wanted: String?) throws {
    try deploy(old, new, log: log)
    #expect(try effect() == wanted, "\(project.report())")
  }

  @Test(arguments: [
    ("FATAL: unknown key in /etc/shop.conf:3", "shop.conf:3; this removes 1 line (zipp)"),
    ("giving up", "shop.conf:2; this removes 3 lines (deny, zipp, tls)"),
  ])
  func aRevertSaysWhatGoes(log: String, text: String) throws {
    try deploy("colour", "deny = all\nzipp = on\ntls = on\ncolour", log: log)
    let report = project.report()
    #expect(report.contains(text) && report.contains("--apply --revert"), "\(report)")
  }

  @Test func aCorrectionKeepsTheNewLinesBesideIt() throws {
    try deploy("colour", "deny = all\ncolur", log: "FATAL: what is colur?")
    let edits = try project.json("remedies").first?["edits"] as? [[String: Any]]
    #expect(edits?.map { $0["new"] as? String } == ["colour"])
  }

  @Test(arguments: [(3, "corrects"), (4, "reverts")])
  func aSemicolonIsAddedOnlyAtTheNamedPlace(line: Int, wanted: String) throws {
    try deploy(Self.settings, "a 1;\n", exit: nil, log: Self.served)
    _ = project.report()
    try deploy(Self.settings, "a 1;\nb 2\nc 3;\nd 4;\n", log: "FATAL: in /etc/shop.conf:\(line)")
    #expect(try effect() == wanted)
  }

  @Test(arguments: [(0, false), (nil, true)] as [(Int?, Bool)])
  func onlyAServerGetsItsEarlierCommand(exit: Int?, isReverted: Bool) throws {
    let compose = "services:\n  db: {image: 'shop:1'}\n  step: {image: 'shop:1', command: load 2}\n"
    let project = try MadeProject(compose)
    project.remembers = true
    try project.add("db", log: Self.served)
    try project.add("step", exit: exit, log: Self.served)
    _ = project.report()
    try project.save("compose.yaml", compose.replacing("load 2", with: "load 3"), at: 197)
    project.removeContainers()
    try project.add("db", log: Self.served)
    try project.add("step", exit: 1, log: "giving up")
    let report = project.report()
    #expect(report.contains("load 3") && report.contains("Revert") == isReverted, "\(report)")
  }

  @Test(arguments: [("blue", false), ("green", true)])
  func aRepairsOwnEditIsNotBlamed(written: String, isBlamed: Bool) throws {
    let after = Self.settings.replacing("red", with: written)
    OwnEdits.record(
      [.init(path: "shop.conf", before: Array(Self.settings.utf8), after: Array(after.utf8))],
      in: project.path, environment: ["XDG_STATE_HOME": project.statePath])
    try deploy("red", "blue")
    #expect(project.report().contains("changed:") == isBlamed)
  }

  @Test func aChangeThatHasWorkedRetires() throws {
    try deploy("red", "blue", exit: nil, log: Self.served)
    #expect(project.report().contains("changed:"))
    #expect(!project.report().contains("changed:"))
  }

  @Test(arguments: [("Gr8Walnut5521", true), ("dark", false)])
  func aChangedValueIsHiddenIfItLooksLikeAKey(value: String, isHidden: Bool) throws {
    try deploy("red", "Bl4Hazelnut907", exit: nil, log: Self.served)
    if isHidden { _ = project.report() }
    try deploy("red", value)
    let bundle = project.path + "/../bundle.tar.gz"
    _ = CollectCommand.run(arguments: ["-p", "shop", "-o", bundle], terminal: project.terminal)
    let status = try project.shell("tar xzOf ../bundle.tar.gz | grep -qE 'Hazelnut|\(value)'")
    #expect((status == 1) == isHidden)
    #expect(project.report().contains("(the value changed)") == isHidden)
  }

  @Test func aCommentIsNoChange() throws {
    try deploy("workers", "# two are enough\nworkers")
    #expect(try project.json("changes").isEmpty)
  }

  @Test func theChangeThatTheErrorNamesComesFirst() throws {
    try deploy("2\ncolour = red", "3\ncolour = mauve", log: "FATAL: what is mauve?")
    #expect(project.report().contains("Revert the change of shop.conf:2"))
  }

  @Test(arguments: [(143, "bye"), (1, "FATAL: write /data/x: No space left on device")])
  func aStopOrAFullDiskIsNotBlamedOnAnEdit(exit: Int, log: String) throws {
    try deploy("red", "blue", exit: exit, log: log)
    let report = project.report()
    #expect(!report.contains("Revert") && !report.contains("compose/changed"), "\(report)")
  }

  @Test func sourceCodeIsOnlyShown() throws {
    try project.save("shop.py", "serve(0)\n", at: 197)
    try deploy("red", "red")
    let report = project.report()
    #expect(report.contains("+ serve(0)") && !report.contains("Revert"), "\(report)")
  }

  @Test(arguments: [
    ("shop:1", "shop:2", "migrated"), ("volumes: [", "volumes: ['/srv/new:/data', ", "new mount"),
  ])
  func aChangeThatConcernsDataIsOnlyShown(old: String, new: String, reason: String) throws {
    try project.save("compose.yaml", Self.compose.replacing(old, with: new) + "\n", at: 197)
    project.removeContainers()
    try project.add(
      "api", exit: 1, mount: #"{"Type":"bind","Source":"/srv/new","Destination":"/data","RW":true}"#
    )
    let report = project.report()
    #expect(report.contains(reason) && !report.contains("Revert"), "\(report)")
  }

  @Test func anOldSecretIsHiddenInTheChangeAndInTheLog() throws {
    try deploy("Kx93", "Zq41", log: "FATAL: got Kx93hiddenPw")
    let report = project.report("--json")
    #expect(report.contains("password = <") && !report.contains("hiddenPw"), "\(report)")
  }

  @Test func aBundleHasTheDifferenceWithoutSecrets() throws {
    try deploy("Kx93", "Zq41", log: "FATAL: got Kx93hiddenPw")
    let bundle = project.path + "/../bundle.tar.gz"
    _ = CollectCommand.run(arguments: ["-p", "shop", "-o", bundle], terminal: project.terminal)
    #expect(try project.shell("tar xzOf ../bundle.tar.gz | grep -q hiddenPw") == 1)
    let report = AnalyzeCommand.run(arguments: [bundle], terminal: project.terminal).output
    #expect(report.contains("changed: shop.conf:3"), "\(report)")
  }

  @Test(arguments: [("/items", true), ("/other", false)])
  func onlyARequestThatWasServedMustNotBeRefused(path: String, isFault: Bool) throws {
    let line = Self.served.replacing("200", with: "404").replacing("/items", with: path)
    try deploy("red", "blue", exit: nil, log: line + "\n" + line)
    #expect(project.report().hasPrefix("FAULTY") == isFault)
  }

  @Test(arguments: [("unknown key colur (ignored)", true), ("colur is set", false)])
  func onlyAComplaintOfTheChangeIsAFault(line: String, isFault: Bool) throws {
    try deploy("colour", "colur", exit: nil, log: line)
    #expect(project.report().hasPrefix("FAULTY") == isFault)
  }

  @Test func aStateWithoutWorkDoesNotReplaceAProvenOne() throws {
    try deploy("= 2", "= 3", exit: nil, log: "listening on :80")
    #expect(project.report().contains("the log of api does not show yet whether it works"))
    try deploy("= 2", "= 4")
    #expect(project.report().contains("- workers = 2"))
  }

  @Test func aStateWithWorkIsTheNewGoodOne() throws {
    try deploy("= 2", "= 3", exit: nil, log: Self.served)
    _ = project.report()
    try deploy("= 2", "= 4")
    #expect(project.report().contains("- workers = 3"))
  }

  @Test(arguments: [("FATAL: what is mauve?", true), ("FATAL: giving up", false)])
  func aChangeThatHasWorkedIsBlamedOnlyByName(log: String, isBlamed: Bool) throws {
    try deploy("red", "mauve", exit: nil, log: Self.served)
    _ = project.report()
    try deploy("red", "mauve", log: log)
    #expect(project.report().contains("Revert") == isBlamed)
  }

  @Test func theStoreIsPrivate() throws {
    let attributes = try FileManager.default.attributesOfItem(atPath: storeFile)
    #expect(attributes[.posixPermissions] as? Int == 0o600)
  }

  @Test(arguments: [
    ("{", "damaged", false), (#"{"schema":"logtriage.good-states/4"}"#, "later", true),
  ])
  func anUnreadableStoreIsANote(text: String, note: String, isKept: Bool) throws {
    try text.write(toFile: storeFile, atomically: false, encoding: .utf8)
    let outcome = project.run()
    #expect(outcome.status == 0 && outcome.errors.contains(note))
    #expect(try (String(contentsOfFile: storeFile, encoding: .utf8) == text) == isKept)
  }

  @Test func anUnwritableStoreIsANote() throws {
    try project.shell("rm -r ../state && touch ../state")
    let outcome = project.run()
    #expect(outcome.status == 0 && outcome.errors.contains("cannot be written"))
  }

  @Test func nothingIsKeptOnRequest() {
    func memory(_ words: String...) -> String {
      MemoryCommand.run(arguments: words, terminal: project.terminal).output
    }
    #expect(memory("--forget", "shop").hasPrefix("forgot shop"))
    _ = project.report("--no-remember")
    #expect(memory() == "Nothing is remembered.\n")
  }

  @Test(arguments: [true, false]) func aNewImageUnderTheSameTagIsAChange(isOldGone: Bool) throws {
    project.imageID = "sha256:bb"
    if isOldGone { try project.shell("rm ../engine/image") }
    try deploy("red", "red")
    let report = project.report()
    #expect(report.contains("shop:1 (before: aa") && !report.contains("Revert"), "\(report)")
    #expect(report.contains("no longer has the old image") == isOldGone)
  }

  @Test(arguments: ["db", "api"]) func noPasswordIsRestored(edited: String) throws {
    let project = try Self.clientAndServer()
    try project.save("\(edited).conf", Self.settings.replacing("Kx93", with: "Zq41"), at: 197)
    try project.add("db")
    try project.add("api", exit: 1, log: "FATAL: password authentication failed for user \"a\"")
    let report = project.report()
    #expect(report.contains("changed: \(edited).conf:3"), "\(report)")
    #expect(!report.contains("Revert"), "\(report)")
  }

  @Test(arguments: [
    ("TypeError: the URL is invalid\n    at main (/app/api.js:3:9)", false), ("giving up", true),
  ])
  func aServerIsNotRevertedInPlaceOfAClientWithItsOwnError(log: String, isReverted: Bool) throws {
    let project = try Self.clientAndServer()
    try project.save("db.conf", Self.settings + "cache = on\n", at: 197)
    try project.save("api.conf", Self.settings.replacing("Kx93", with: "Zq41"), at: 197)
    try project.add("db")
    try project.add("api", exit: 1, log: log)
    let report = project.report()
    #expect(report.contains("Revert the change of db.conf") == isReverted, "\(report)")
  }

  @Test(arguments: [("auth = on\n", false), ("cache = on\n", true)])
  func aRunningServerKeepsItsNewLogin(added: String, isReverted: Bool) throws {
    let project = try Self.clientAndServer()
    try project.save("db.conf", Self.settings + added, at: 197)
    try project.add("db")
    try project.add("api", exit: 1, log: "giving up")
    let report = project.report()
    #expect(report.contains("Revert the change of db.conf") == isReverted, "\(report)")
    #expect(report.contains("turns on a login") != isReverted, "\(report)")
  }

  @Test func aLoginThatStopsItsOwnServiceIsReverted() throws {
    try deploy("colour = red", "colour = red\nauth = on")
    #expect(project.report().contains("Revert the change of shop.conf"))
  }

  @Test(arguments: [("api", false), ("db", true)])
  func aServerThatEndedShowsNoEditOfItsClient(edited: String, isShown: Bool) throws {
    let project = try Self.clientAndServer()
    try project.save("\(edited).conf", Self.settings.replacing("red", with: "blue"), at: 197)
    try project.add("db", exit: 0)
    try project.add("api")
    let report = project.report()
    #expect(report.contains("\(edited).conf") == isShown, "\(report)")
  }

  @Test(arguments: [true, false]) func aStopIsKnownUpToTheEnginesTime(hasClock: Bool) throws {
    let project = try Self.clientAndServer()
    try project.add("db", exit: 0)
    try project.add("api")
    let now = project.time(210)
    if hasClock { try project.answer("info", #"{"SystemTime":"\#(now)"}"#) }
    let second = Int(try Date(now, strategy: .iso8601).timeIntervalSince1970)
    let events = ["kill", "die"].map { action in
      """
      {"Type":"container","Action":"\(action)","time":\(second),"Actor":{"ID":"shopdbx",\
      "Attributes":{"name":"shop-db-1","signal":"15","exitCode":"0",\
      "com.docker.compose.project":"shop","com.docker.compose.service":"db"}}}

      """
    }
    try project.answer("events-until-\(now)", events.joined())
    let report = project.report()
    #expect(report.contains("db was stopped") == hasClock, "\(report)")
  }

  /// A project that was seen to work, and has no containers now.
  private static func clientAndServer() throws -> MadeProject {
    let project = try MadeProject(
      """
      services:
        db: {image: 'shop:1', volumes: ['./db.conf:/db.conf:ro']}
        api: {image: 'shop:1', volumes: ['./api.conf:/api.conf:ro'], depends_on: [db]}
      """)
    project.remembers = true
    for name in ["db", "api"] {
      try project.save("\(name).conf", Self.settings)
      try project.add(name, log: Self.served)
    }
    _ = project.report()
    project.removeContainers()
    return project
  }
}
