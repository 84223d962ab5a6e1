@testable import Analysis
@testable import Collecting
@testable import Intake
@testable import TriageCLI
import Diagnosis
import Foundation
import JSON
import Redaction
import ReportModel
import TestSupport
import Testing

/// A bundle without its secrets says what the stack says.
struct RedactedBundleTests {
  private static let names = [
    "db_password", "htpasswd", "token", "api_key", "secret", "credentials",
  ]
  private static let values = [
    #"Zq7"a\b"#, "Zq7@x/y#z", "{Zq7:[1]}", "Zq7', b", "Zq7<&>%41", "*Zq7$$x", "Zq7ü ß\\",
    "Zq7\"}],",
  ]

  /// The samples and the recorded stacks.
  private static let stacks: [String] = {
    func folders(_ root: URL) -> [String] {
      (FileManager.default.subpaths(atPath: root.path) ?? []).filter {
        $0.hasSuffix("/inspect.json")
      }
      .sorted().map { root.appending(path: $0).deletingLastPathComponent().path }
    }
    let own = ["stacks", "recordings", "weaviate-stacks"].map {
      Repository.recorded.appending(path: $0)
    }
    let others = ["applications", "spoiled", "weaviate-stacks-2"].compactMap {
      Repository.shared?.appending(path: $0)
    }
    let recorded = (own + others).flatMap(folders)
    return Sweep.of(folders(Repository.samples) + recorded, few: 2)
  }()

  private static let knowledge = try? TriageKnowledge([:], adding: [], inputs: [])

  /// The files of a stack with the ends of its logs, and with further secrets in its settings.
  private static func members(of folder: String) -> [Collecting.SupportBundle.Member] {
    let paths = (FileManager.default.subpaths(atPath: folder) ?? []).sorted()
    var random = SeededGenerator(seed: folder.utf8.suffix(12).reduce(0) { $0 + Int($1) })
    let (name, value) = (names[random.below(names.count)], values[random.below(values.count)])
    let (variable, text) = (JSONValue.string("\(name)=\(value)").line, JSONValue.string(value).line)
    return paths.compactMap { path in
      guard let data = FileManager.default.contents(atPath: "\(folder)/\(path)"),
        !path.hasSuffix(".gz")
      else { return nil }
      let isLog = path.hasSuffix(".log") || path.hasSuffix("logs.txt")
      var content = String(decoding: isLog ? data.suffix(24 << 10) : data, as: UTF8.self)
      if path == "inspect.json" {
        content.replace(
          "\"Env\": [\n", with: "\"\(name)\":{\"status\":1}, \"Env\": [\(variable),\n")
      } else if path.contains("compose.y") {
        content += "\nx-more: [{\(name): \(text)}, {\(name): &a {file: ./f}}, {\(name): *a}]\n"
      }
      return Collecting.SupportBundle.Member(name: path, bytes: Array(content.utf8))
    }
  }

  private static func answer(_ members: [Collecting.SupportBundle.Member]) throws -> [String] {
    let stack = CollectedStack(
      name: "s", members: members,
      problems: [])
    let outcome = try #require(knowledge).analyze(
      [.collected(stack)], terminal: Terminal(environment: [:], outputIsTerminal: false)
    ).outcome
    let assessment = outcome.report.assessment
    return [assessment.verdict.rawValue, assessment.causes.first?.id ?? ""] + outcome.problems
  }

  @Test(.serialized, arguments: stacks)
  func redactionChangesNeitherVerdictNorFirstCause(folder: String) throws {
    let members = Self.members(of: folder)
    var redactor = Redactor(hidesAddresses: true)
    let intake = EvidenceIntake([
      .collected(CollectedStack(name: "s", members: members, problems: []))
    ])
    let project = EvidenceReader(intake).evidence().0.writtenProject
    redactor.literals = HiddenLiterals(
      of: members, projectFiles: Set(intake.projectTexts.map(\.file.path)), project, sources: nil)
    let redacted = redactor.redact(members: members)
    let answers = try [members, redacted].map(Self.answer)
    #expect(answers[0] == answers[1])
    let leaking = redacted.filter {
      Data($0.bytes).range(of: Data("Zq7".utf8)) != nil && !$0.name.contains("log")
    }.map(\.name)
    #expect(leaking == [])
  }

  private static func redacted(_ files: KeyValuePairs<String, String>) -> [String] {
    var redactor = Redactor()
    return redactor.redact(members: files.map { .init(name: $0, bytes: Array($1.utf8)) }).map {
      String(decoding: $0.bytes, as: UTF8.self)
    }
  }

  @Test(arguments: [
    ("a.json", #"{"/run/secrets/db_password":{"status":{"password":"%"}},"n":1}"#),
    ("a.jsonl", "{\"token\":[1,2],\"a\":\"password='%\"}\n{\"a\":\"it's\"}\n"),
    ("a.yml", "e: [A_PASSWORD=%,B]\ndb_password: {file: ./pw.txt}\n"),
    ("a.yml", "password: &p %\nb_password: *p\n# PASSWORD=%\n"),
  ])
  func onlyValuesChange(name: String, form: String) {
    #expect(
      Self.redacted([name: form.replacing("%", with: "otter7")]) == [
        form.replacing("%", with: "<password-1>")
      ])
  }

  @Test(
    arguments: [#"{\"Cookie\":[\""#, #"{\"Cookie\":[\"sid"#, "password='", "token: ["],
    ["a.json", "logs/a.log"])
  func `A text that is cut off marks nothing behind it`(text: String, name: String) {
    let rest = #","after":[{"number":24,"kind":"error"}]}"#
    #expect(Self.redacted([name: #"{"text":"\#(text)""# + rest])[0].hasSuffix(rest))
  }

  @Test(arguments: [
    (#"{"password": 48151623, "n": 48151}"#, #"{"password": "<password-1>", "n": 48151}"#),
    (#"{"password": "ot\"te\nr7"}"#, #"{"password": "<password-1>"}"#),
    (#"{"pass\u0077ord": "otter7"}"#, #"{"pass\u0077ord": "<password-1>"}"#),
    (#"["--requirepass", "otter7", "--save"]"#, #"["--requirepass", "<password-1>", "--save"]"#),
    (#"{"name": "DB_PASS", "value": "otter7"}"#, #"{"name": "DB_PASS", "value": "<password-1>"}"#),
    (#"{"name": "DB_USER", "value": "otter7"}"#, #"{"name": "DB_USER", "value": "otter7"}"#),
    (#"{"log": "{\"password\":4815}"}"#, #"{"log": "{\"password\":\"<password-1>\"}"}"#),
  ])
  func `A value is redacted by its key before it is serialised`(json: String, shown: String) {
    #expect(Self.redacted(["a.json": json]) == [shown])
  }

  @Test func `The hidden ranges of JSON are those of its spelling`() {
    let bytes = Array(#"{"a": "\u00e9 password=ot\u0074er7 x=1"}"#.utf8)
    let ranges = Redactor().hiddenRanges(in: bytes, as: FileSyntax(file: "a.json", bytes))
    #expect(ranges.map { range in Array(bytes[range]) } == [Array(#"ot\u0074er7"#.utf8)])
  }

  @Test(arguments: [("configuration", true), ("ada@example.com", false)])
  func `Only a key that is data is hidden`(key: String, stays: Bool) {
    let json = Self.redacted([".env": "PASSWORD=configuration", "a.json": #"{"\#(key)":1}"#])[1]
    #expect(json.contains(key) == stays)
  }

  @Test(arguments: [("sightings", true), ("<cookie-1>", false)])
  func `A document is whole only if its reader takes it`(key: String, isWhole: Bool) {
    let json = String(decoding: StackHistory().json, as: UTF8.self)
    let changed = json.replacing("sightings", with: key)
    let member = Collecting.SupportBundle.Member(
      name: StackHistory.name, bytes: Array(changed.utf8))
    #expect(member.canBeRead == isWhole)
  }

  @Test func theSpellingsOfAShortSecretHaveOnePlaceholder() {
    let texts = Self.redacted([
      "a.json": #"["PASSWORD=a$\u0026\"1"]"#, "a.yml": "PASSWORD: a$$&\"1",
      ".env": "U=pg://u:a%24%26%221@db\nPASSWORD=a$&1",
    ])
    #expect(
      texts.flatMap { Placeholder.masking($0).names } == [1, 1, 1, 2].map { "<password-\($0)>" })
  }

  @Test(arguments: [("config-hash", false), ("image", true)])
  func noDigestOfSettingsStays(label: String, stays: Bool) {
    let digest = String(repeating: "3f", count: 32)
    #expect(
      Self.redacted(["a.json": "{\"com.docker.compose.\(label)\": \"\(digest)\"}"])[0].contains(
        digest) == stays)
  }

  @Test(arguments: [("htpasswd", false), ("hosts", false), ("app.log", true)])
  func aMountedFileIsALogOnlyByItsName(name: String, isLog: Bool) throws {
    let folder = try TemporaryFolder()
    try folder.write("compose.yaml", "services: {web: {image: a, volumes: ['./\(name):/etc/x']}}")
    try folder.write(name, "admin:x\n")
    #expect(EvidenceIntake(paths: [folder.path]).files(.log).isEmpty != isLog)
  }

  /// The comparison of two bundles, each given by two passwords and a mounted file.
  private static func comparison(_ sides: (String, String, String)...) throws -> [String: JSONValue]
  {
    let folder = try TemporaryFolder()
    for (index, (server, client, mounted)) in sides.enumerated() {
      try folder.write(
        "\(index)/compose.yaml",
        """
        services:
          db: {image: a, environment: {PASSWORD: \(server)}, volumes: ['./a.conf:/a.conf']}
          app: {image: a, environment: {PASSWORD: \(client)}}
        """)
      try folder.write("\(index)/a.conf", "\(mounted)\npassword = \(server)\n")
    }
    let words = [folder.path + "/0", folder.path + "/1", "--format", "json"]
    return JSONValue(CompareCommand.run(arguments: words).output.utf8)?.members ?? [:]
  }

  @Test(arguments: [
    ("<password-2>", "<password-2>", "", [0, 0, 0]), ("Zq7otter", "Zq7otter", "", [0, 0, 0]),
    ("<password-2>", "<password-1>", "", [0, 1, 0]),
    ("<password-2>", "<password-2>", "port 1", [0, 0, 1]),
  ])
  func anotherNumberingIsNoChange(server: String, client: String, mounted: String, counts: [Int])
    throws
  {
    let result = try Self.comparison(
      ("<password-1>", "<password-1>", ""), (server, client, mounted))
    #expect(["settings", "secrets", "files"].compactMap { result[$0]?.elements.count } == counts)
  }

  @Test func secretsThatBothSidesShowAreCompared() throws {
    let result = try Self.comparison(("Zq7otter", "Zq7otter", ""), ("Zq7otter", "Zq7maple", ""))
    #expect(result["settings"]?.elements.map { $0.members["service"]?.string } == ["app"])
  }
}
