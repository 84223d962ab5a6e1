import Findings
import Places
import Testing

/// The settings of a service `app` that mounts each file below `/etc/app`.
private func settings(_ files: [String: String]) -> SearchedSettings {
  var settings = SearchedSettings()
  for (name, text) in files.sorted(by: { $0.key < $1.key }) {
    settings.targets[name] = "/etc/app/" + name
    settings.lines += text.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
      .map { SearchedSettings.Line(file: name, number: $0 + 1, text: String($1)) }
  }
  return settings
}

private func places(
  _ error: String, _ failureClass: FailureClass? = nil, in text: String,
  named name: String = "a.conf"
) -> [Place] {
  places(error, failureClass, in: settings([name: text]))
}

private func places(
  _ error: String, _ failureClass: FailureClass? = nil, in settings: SearchedSettings
)
  -> [Place]
{
  let lines = error.split(separator: "\n").map(String.init)
  let complaint = Complaint(
    lines.first ?? "", context: Array(lines.dropFirst()), failureClass: failureClass)
  return PlaceSearch(service: "app", settings).places(of: complaint)
}

struct ExpectedKindTests {
  @Test(arguments: [
    ("value is not a valid colour name (type=value_error.colour)", false),
    ("not a valid option: colour", true), ("'colour' is not a valid option", true),
  ])
  func theKindOfValueThatWasExpectedIsNotRejected(error: String, isMarked: Bool) {
    #expect(places(error, in: "colour on\n").isEmpty != isMarked)
  }
}

struct PlacePositionTests {
  private let file = "alpha 1\nbeta 2\ngamma 3\n"

  @Test(arguments: [
    "parsing [/etc/app/a.conf:2] : rejected", "/etc/app/a.conf:2:14: syntax error",
    "Syntax error on line 2 of /etc/app/a.conf:", "bad option at line 2 of /etc/app/a.conf",
    "error in file \"/etc/app/a.conf\" line 2", "a.conf(2): unrecognized",
    "Error found at /etc/app/a.conf:2.",
    "('/etc/app/a.conf' Line 2 Pos 3)",
    "systemId: file:/etc/app/a.conf; lineNumber: 2; columnNumber: 1",
    "source: /etc/app/a.conf line: 2 pos: 1",
    "error on line 3 of /etc/main.conf: error on line 2 of /etc/app/a.conf",
    "Bad directive\nReading the configuration file, at line 2\n>>> 'beta 2'",
  ])
  func aPositionIsTranslatedThroughTheMounts(error: String) {
    #expect(places(error, in: file).map(\.location) == ["a.conf:2"])
  }

  @Test(arguments: [
    "error in /usr/share/a.conf:2", "caller=main.go:2 cannot go on", "error in /etc/app/a.conf:900",
    "Expecting value: line 1 column 1", "error in /etc/app/a.conf:99999999999999999999",
  ])
  func anotherPositionIsNoPlace(error: String) { #expect(places(error, in: file).isEmpty) }

  @Test func theLineOfAScriptThatLogsIsNoPlace() {
    #expect(places("ERROR a.py:2 the job failed", in: file, named: "a.py").isEmpty)
  }

  @Test func aLineWithoutAFileIsInTheOnlyFileOfItsSyntax() {
    let error = "yaml: line 2: did not find expected key"
    #expect(
      places(error, in: settings(["a.yml": file, "b.ini": file])).map(\.location) == ["a.yml:2"])
    #expect(places(error, in: settings(["a.yml": file, "b.yml": file])).isEmpty)
  }

  @Test(arguments: [("listen 80", 2), ("listen 80;", 3), ("name \"x;", 2), ("[site", 2)])
  func anUnfinishedLineIsBlamedForTheNext(second: String, line: Int) {
    let text = "user web;\n\(second)\nroot /srv;\n"
    #expect(
      places("invalid parameter \"root\" in /etc/app/a.conf:3", in: text).map(\.line) == [line])
  }

  @Test func aLineThatWasCorrectedSinceIsNoPlace() {
    #expect(places("/etc/app/a.conf:3: unknown keyword 'gama'", in: file).isEmpty)
  }

  @Test(arguments: [
    ("a.conf:2:7: bad", "rwo"), ("a.conf, line 2, column 1", "mode"), ("a.conf:2: bad", "mode rwo"),
  ])
  func aColumnMarksItsWord(error: String, marked: String) {
    #expect(places(error, in: "a 1\nmode rwo\n").map(\.marked) == [marked])
  }

  @Test(arguments: [(4, 1), (5, 0)]) func aLineBeyondTheFileIsNoPlace(line: Int, count: Int) {
    #expect(places("error in /etc/app/a.conf:\(line)", in: file).count == count)
  }

  @Test(arguments: [("site", 1), ("site {", 2)])
  func aBlockWithoutItsBraceIsBlamedForItsFirstLine(first: String, line: Int) {
    #expect(
      places("error in /etc/app/a.conf:2", in: "\(first)\n  port 80\n}\n").map(\.line) == [line])
  }

  @Test(arguments: [("bloked", true), ("other", false)])
  func aMisspeltDefinitionIsNamedAtItsUse(name: String, isNamed: Bool) {
    let found = places("a.conf line 2: deny blocked", in: "list \(name)\ndeny blocked\n")
    #expect(found.map(\.line) == [2] && found[0].note.contains("a.conf:1") == isNamed)
  }
}

struct PlaceWordTests {
  @Test(arguments: ["pool-size = 3", "poolSize: 3", "APP_POOL__SIZE=3", "<pool.size>3</pool.size>"])
  func aWordIsFoundAsProgramsRespellIt(line: String) {
    #expect(
      places("unknown variable 'pool_size=3'", in: "pool_size_max = 4\n\(line)").map(\.line) == [2])
  }

  @Test(arguments: [
    "Unrecognized option: wrokers", "field wrokers not found in type config.plain",
    "got an unexpected keyword argument 'wrokers'", "'wrokers' is not a valid setting",
    "unknown setting [pool.wrokers] please check that any required plugins are installed",
    "flag provided but not defined: -wrokers", "no such option: --wrokers",
    "unknown field `wrokers`",
    "unrecognized option ‘wrokers’", "Additional property wrokers is not allowed",
    "error=\"field not found, node: wrokers\" providerName=file", "threads not found: wrokers",
  ])
  func aBlamedWordIsMarked(error: String) {
    #expect(places(error, in: "threads: 2\nwrokers: 4").map(\.marked) == ["wrokers"])
  }

  @Test(arguments: [
    "the workers have stopped", "invalid password for user \"anna\"", "unknown option 'shared'",
    "unknown option 'retired'", "cannot parse /etc/app/a.conf",
  ])
  func proseCommonWordsAndCommentsAreNotMarked(error: String) {
    let text = "workers 2\nuser anna\na shared\nb shared\nc shared\n# retired\nself /etc/app/a.conf"
    #expect(places(error, in: text).isEmpty)
  }

  @Test(arguments: [("pool_size: 3", true), ("label: pool_size", false)])
  func aWordWithoutBlameMarksOnlyTheSettingOfThatName(line: String, isMarked: Bool) {
    #expect(places("gave up while reading 'pool_size'", in: line).isEmpty != isMarked)
  }

  @Test func theRejectedPartOfAnAddressIsMarked() {
    let error = "Post \"htp://pager:9093/api\": unsupported protocol scheme \"htp\""
    #expect(places(error, in: "target: pager:9093\nscheme: htp").map(\.line) == [2])
  }

  @Test func theQuotedValueIsMarkedAndNotItsKey() {
    #expect(places("unknown pool_mode value 'fst'", in: "pool_mode = fst").map(\.marked) == ["fst"])
  }

  @Test func theFolderOfAStackFrameIsNoWord() {
    #expect(places("it broke\nFile \"/shop/main.py\"", in: "run main:shop").isEmpty)
  }

  @Test func aPortThatNothingElseNamesIsFound() {
    let search = PlaceSearch(service: "app", settings(["a.conf": "port 81\nadmin 90\nprobe :90"]))
    #expect(search.unusedPort(among: [81, 90])?.line == 1)
    #expect(search.unusedPort(among: [90]) == nil)
  }

  @Test(arguments: [(FailureClass.pathNotPermitted, 1), (.dataDamaged, 0)])
  func theSettingOfAFolderIsNoPlaceForItsData(failureClass: FailureClass, count: Int) {
    #expect(places("cannot use /srv/db/a.bin", failureClass, in: "dir /srv/db").count == count)
  }

  @Test func aPasswordThatEqualsAWordIsNotGivenAway() {
    #expect(places("role \"orders\" does not exist", in: "password = orders").isEmpty)
  }

  @Test func theFilesOfAServerComeNext() {
    var all = settings(["a.conf": "mode fast"])
    all.lines.append(.init(file: "b.conf", number: 1, text: "codec zsdt", owner: .server))
    all.lines.append(.init(file: "c.conf", number: 1, text: "codec zsdt", owner: .other))
    #expect(places("unknown codec 'zsdt'", in: all).map(\.file) == ["b.conf"])
  }

  @Test(
    arguments: [
      ("unknown keyword 'optin'; did you mean 'option'?", "optin x", "option x"),
      ("invalid level 'WRN', must be one of: info, warn", "level=WRN", "level=WARN"),
      ("unknown keyword 'tiimeout'", "tiimeout a\ntimeout b", "timeout a"),
      ("KeyError: 'QUEUE_URL'", "QUEE_URL=x", "QUEUE_URL=x"),
      ("unknown keyword 'optin'", "optin x", nil),
      ("unknown key 'listeners'", "listeners a\nlistener b", nil),
      ("unknown key 'db1host'", "db1host a\ndb2host b", nil),
      ("backend 'links' not found", "use links\nbackend lnks", nil),
    ] as [(String, String, String?)])
  func onlyACertainTextIsAnEdit(error: String, text: String, corrected: String?) throws {
    #expect(try #require(places(error, in: text).first).replacement == corrected)
  }

  @Test func aWarningCountsOnlyForAKey() {
    let search = PlaceSearch(service: "app", settings(["a.conf": "dav.acctivate = on\nuser anna"]))
    #expect(
      search.rejectedSetting(in: Complaint("unknown key: dav.acctivate (ignored)"))?.line == 1)
    #expect(search.rejectedSetting(in: Complaint("unknown user 'anna'")) == nil)
  }

  @Test func anyTextGivesPlacesThatAreInTheFile() {
    let words = [
      "unknown", "not", "found", "'", "\"", "/etc/app/a.conf", ":", "2", "line", "é", "\n", " ",
      " ", " ",
      "pool_size", "pol_size", "=", "/", "-", ".", "\\", "did you mean", ";", "<",
    ]
    var seed: UInt64 = 67
    func text() -> String {
      (0..<24).map { _ in
        seed = seed &* 6_364_136_223_846_793_005 &+ 1
        return words[Int(seed >> 40) % words.count]
      }.joined()
    }
    for _ in 0..<500 {
      let file = text()
      #expect(
        places(text(), in: file).allSatisfy {
          file.contains($0.text) && $0.text.contains($0.marked)
        })
    }
  }
}

struct MissingPlaceTests {
  private func unset(_ use: String, _ name: String, defined: String) -> SearchedSettings {
    var all = SearchedSettings()
    all.variables = [(name, .init(file: "compose.yaml", number: 5, text: use), nil)]
    all.environment.unused = [.init(file: ".env", number: 1, text: defined, owner: .other)]
    return all
  }

  @Test func aMisspeltDefinitionIsCorrectedIfTheErrorIsAboutIt() {
    let all = unset("- --keep=${PERIOD}", "PERIOD", defined: "PEROD=3d")
    #expect(places("empty duration string", in: all).first?.replacement == "PERIOD=3d")
    #expect(places("the disk is slow", in: all).isEmpty)
  }

  @Test func aMisspeltUseIsCorrected() {
    let all = unset("DB_USER: ${DB_USR}", "DB_USR", defined: "DB_USER=a")
    #expect(places("DB_USER is required", in: all).first?.replacement == "DB_USER: ${DB_USER}")
  }

  @Test func aMissingSettingIsFoundInAComment() {
    #expect(places("'store.path' is required", in: "a: 1\n# STORE_PATH: x").map(\.line) == [2])
  }

  @Test func aMissingFileIsFoundAtAnotherMount() {
    var all = settings(["a.conf": "a 1"])
    all.mounts = [("/etc/app", .init(file: "compose.yaml", number: 4, text: "- ./conf:/etc/app"))]
    #expect(places("cannot open /config/a.conf", in: all).map(\.marked) == ["/etc/app"])
    #expect(places("cannot open /config/b.conf", in: all).isEmpty)
  }

  @Test(arguments: [
    ("  File \"/srv/shop/main.py\", line 23, in save", false),
    ("#0 /srv/shop/index.php(23): save()", false),
    ("could not write /srv/shop/orders.csv", true),
  ])
  func theMountOfAFrameIsNotTheFullDisk(context: String, isMarked: Bool) {
    var all = SearchedSettings()
    all.mounts = [("/srv/shop", .init(file: "compose.yaml", number: 4, text: "- ./s:/srv/shop"))]
    let found = places("No space left on device\n" + context, .diskFull, in: all)
    #expect(found.isEmpty != isMarked)
  }
}

struct MisspeltPlaceTests {
  private func written(_ lines: String...) -> SearchedSettings {
    var all = SearchedSettings()
    all.lines = lines.enumerated().map { .init(file: "compose.yaml", number: $0 + 1, text: $1) }
    return all
  }

  @Test(arguments: [("STORE_PTH: /data", true), ("LABEL: STORE_PTH", false)])
  func aMissingSettingMarksOnlyItsMisspeltKey(line: String, isMarked: Bool) {
    #expect(places("'STORE_PATH' is required", .settingMissing, in: line).isEmpty != isMarked)
  }

  @Test(arguments: ["the run of its scheduler has ended", "job 'scheduler' has ended"])
  func aSimilarWordAloneMarksNoLine(error: String) {
    #expect(places(error, in: "[scheduuler]").isEmpty)
  }

  @Test(arguments: [
    (#"  - "serve --fast""#, "  - \"serve\"\n  - \"--fast\""),
    ("command: [serve --fast]", "command: [serve, --fast]"),
  ])
  func onlyAnArgumentOfSeveralWordsIsSplit(line: String, corrected: String) {
    var all = written(line)
    #expect(places("Unknown option: 'serve'", in: all).map(\.replacement) == [nil])
    all.joinedArguments = ["serve --fast"]
    #expect(places("Unknown option: 'serve'", in: all).map(\.replacement) == [corrected])
  }

  @Test(arguments: [("anna", ["anna:…"]), ("bert", [])])
  func theEntryOfARefusedUserIsShownWithoutItsPassword(user: String, texts: [String]) {
    #expect(
      places("login failed for \(user)", in: "anna:otter7", named: "users").map(\.text) == texts)
  }

  @Test func anOptionThatOnlyNamesTheFileIsNoPlace() {
    var all = settings(["a.conf": "a 1"])
    all.lines += written("- --main.file=/etc/app/a.conf").lines
    #expect(places("it broke (--main.file=\"/etc/app/a.conf\")", in: all).isEmpty)
    #expect(places("unknown flag --main.file=/etc/app/a.conf", in: all).count == 1)
  }
}

struct ExactWordTests {
  private func stack(client: String) -> SearchedSettings {
    var all = settings(["a.conf": "owner = orchard\nadmin = orchard"])
    all.lines.append(.init(file: "client.ini", number: 4, text: client, owner: .other))
    return all
  }

  @Test func aClientsExactWordBeatsTheServersNearOne() {
    let found = places("no such user: \"orchad\"", in: stack(client: "login = orchad"))
    #expect(found.map(\.replacement) == ["login = orchard"])
  }

  @Test func aRefusedUserThatIsSpeltRightIsNotMarked() {
    let error = "password authentication failed for user \"picker\""
    #expect(places(error, .wrongCredentials, in: stack(client: "login = picker")).isEmpty)
  }

  @Test(arguments: [FailureClass.fileMissing, nil])
  func aMissingFolderIsFoundInThePathOfItsFile(failureClass: FailureClass?) {
    let error = "Cannot access directory '/srrv/out/' of the site defined at /etc/app/a.conf:1"
    let file = "<Site>\nRoot /srv/www\nLog /srrv/out/a.log\n</Site>"
    #expect(places(error, failureClass, in: file).first?.line == 3)
  }

  @Test func anUndefinedNameInCodeMarksNoSimilarSetting() {
    #expect(places("name 'journal' is not defined", .programBug, in: "journall on").isEmpty)
  }
}
