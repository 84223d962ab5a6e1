import Findings
import LogStream
import Matching
@testable import Rules
import Testing

struct RuleReaderTests {
  private static let sound = """
    title: A title
    severity: error
    match: some text
    source: a test
    examples:
      match:
        - some text
      no-match:
        - other
    """

  /// The problems of the sound file with some text replaced, as `line: message`.
  private static func problems(_ old: String, _ new: String) -> [String] {
    let text = sound.replacing(old, with: new)
    let file = PatternFile(path: "P/x/a.yaml", id: "x/a", bytes: Array(text.utf8))
    let problems = RuleFile(file).problems
    #expect(problems.allSatisfy { $0.path == "P/x/a.yaml" })
    return problems.sorted().map { String($0.description.dropFirst("P/x/a.yaml:".count)) }
  }

  @Test(
    arguments: [
      ("x/a", "shows: full-disk", LoggedCondition.fullDisk), ("x/a", "", nil),
      ("x/data-not-writable", "", .deniedPath), ("x/data-not-writable", "shows: ready", .ready),
    ] as [(String, String, LoggedCondition?)])
  func whatALineShowsIsStatedOrEndsItsID(id: String, key: String, condition: LoggedCondition?) {
    let file = PatternFile(path: "a", id: id, bytes: Array((Self.sound + "\n" + key).utf8))
    #expect(RuleFile(file).rules.map(\.condition) == [condition])
  }

  @Test(
    arguments: [
      ("raises: queue", "queue"), ("fix: Raise POOL_SIZE, or wait.", "POOL_SIZE"),
      ("fix: Raise limits.rate_mb.", "rate_mb"), ("fix: Raise --timeout.", "--timeout"),
      ("fix: Raise the queue.", nil), ("fix: Lower POOL_SIZE.", nil),
    ] as [(String, String?)])
  func theSettingToRaiseIsStatedOrBeginsTheFix(key: String, setting: String?) {
    let text = Self.sound + "\nmeaning: A queue is full.\n" + key
    let file = PatternFile(path: "a", id: "x/a", bytes: Array(text.utf8))
    #expect(RuleFile(file).rules.map(\.settingToRaise) == [setting])
  }

  @Test func readsASoundFile() throws {
    #expect(Self.problems("", "") == [])
  }

  @Test(
    arguments: [
      ("title: A title\n", "", "1: title is missing"),
      ("A title", "A title.", "1: title: remove the full stop at the end"),
      ("error", "bad", "2: severity: \"bad\" is none of error, warning, info, neutral"),
      ("match: some text", "match: abc", "3: match: needs literal text of at least 4 bytes"),
      ("match: some text", "match: [some text, '{b']", "3: match: a placeholder is not closed"),
      ("match: some text", "match:\n  - some text\n  - ab", "5: match: needs literal text"),
      ("match: some text", "match: {a: b}", "3: match: expected a text or a list of texts"),
      ("match: some text\n", "", "1: match is missing"),
      ("source: a test\n", "", "1: source is missing"),
      ("source:", "sauce: x\nsource:", "4: unknown key \"sauce\"; a rule has about, "),
      ("source:", "source: b\nsource:", "5:"),
      ("source:", "procedure: x\nsource:", "4: procedure: \"x\" is none of sqlite-rescue"),
      ("source:", "in: body\nsource:", "4: in: \"body\" is none of message, text"),
      ("source:", "versions: '>1 or 2'\nsource:", "4: versions: write relations as in"),
      ("source:", "where: {level: warn}\nsource:", "4: level: \"warn\" is none of trace, "),
      ("source:", "where: action\nsource:", "4: where: field names with templates"),
      ("source:", "where: {a: ['{']}\nsource:", "4: a: a placeholder is not closed"),
      ("source:", "captures: [nix]\nsource:", "4: captures: no placeholder \"nix\""),
      ("source:", "identifies: yes\nsource:", "4: identifies: true or false"),
      (
        "source:", "rate: {count: 1, within: 1s}\nsource:", "4: rate: count must be a number from 2"
      ),
      (
        "source:", "rate: {count: 5}\nsource:",
        "4: within: expected a time such as 30s, 5m or 500ms"
      ),
      ("source:", "rate: {count: 5, within: 5 s}\nsource:", "4: within: expected a time"),
      ("source:", "rate: {n: 5}\nsource:", "4: unknown key \"n\"; rate has count, within"),
      ("source:", "sequence: {within: 5s}\nsource:", "4: sequence: either then or without"),
      ("source:", "sequence: {then: abcd, within: 0s}\nsource:", "4: within: expected a time"),
      ("source:", "unless: ab\nsource:", "4: unless: needs literal text"),
      ("  no-match:\n    - other", "", "6: examples: add at least one line under no-match"),
      (
        "    - other", "    - other: x",
        "9: no-match: expected a text; quote it when it holds : or #"
      ),
      ("title: A title", "title: [", "2:"),
      ("source:", "meaning:\nsource:", "4: meaning: say in one sentence what went wrong"),
      ("title: A title", "fix: Do it.", "1: meaning is missing"),
      ("source:", "role: ready\nsource:", "4: role: not allowed in a rule with an id"),
    ])
  func saysWhatIsWrongAndWhere(old: String, new: String, expected: String) {
    let problems = Self.problems(old, new)
    #expect(problems.contains { $0.hasPrefix(expected) }, "\(problems)")
  }

  @Test(arguments: ["", "- a", "a: b\n---\nc: d", "text", "\u{0}", "{{{{"])
  func refusesWhatIsNoSignature(text: String) {
    let file = PatternFile(path: "a", id: "x/a", bytes: Array(text.utf8))
    let problems = RuleFile(file).problems
    #expect(RuleFile(file).rules.isEmpty)
    #expect(problems.count == 1 || text.contains("---"))
  }

  @Test func readsEveryKey() throws {
    let yaml = """
      title: T
      severity: info
      match: ['text {a:int}', other text]
      in: text
      where: {level: [error, fatal], action: ['^a{b}', c]}
      unless: not this
      versions: '>=1.2'
      captures: [a, b]
      product: y
      services: [Db, cache]
      identifies: true
      ends: [x/b, y/*]
      rate: {count: 5, within: 2m}
      proves: P
      proves-not: N
      also: [x/c]
      source: S
      examples: {match: [text 1], no-match: [b, c]}
      """
    let file = PatternFile(path: "a", id: "x/a", bytes: Array(yaml.utf8))
    let signature = try #require(RuleFile(file).rules.first)
    #expect(RuleFile(file).problems == [])
    #expect(signature.match.map(\.text) == ["text {a:int}", "other text"])
    #expect(signature.scope == .text && signature.product == "y" && signature.identifies)
    #expect(signature.levels == [.error, .fatal])
    #expect(signature.fields.map(\.field) == ["action"])
    #expect(signature.unless.map(\.text) == ["not this"])
    #expect(signature.versions?.text == ">=1.2" && signature.captures == ["a", "b"])
    #expect(signature.services == ["db", "cache"] && signature.ends == ["x/b", "y/*"])
    #expect(signature.rate == Rule.Rate(count: 5, within: 120_000_000_000))
    #expect(signature.also == ["x/c"] && signature.source == "S")
    #expect(signature.matchExamples == [Rule.Example(text: "text 1", line: 18)])
    #expect(signature.noMatchExamples.map(\.text) == ["b", "c"])
  }

  private static func read(_ yaml: String, id: String = "products/shop") -> RuleFile {
    RuleFile(PatternFile(path: "a", id: id, bytes: Array(yaml.utf8)))
  }

  @Test func aRuleWithinASignatureCountsForBoth() {
    let file = Self.read(
      """
      product: shop
      rules:
        - id: shop/jammed
          meaning: The till is jammed.
          match: [till is stuck, {match: till is jammed, class: data-damaged}]
      """)
    #expect(file.problems == [])
    #expect(file.rules.map(\.role) == [.signature, .failure])
    #expect(
      file.rules.map { $0.match.map(\.text) } == [
        ["till is stuck", "till is jammed"], ["till is jammed"],
      ])
  }

  @Test func onlyAWordingWithAClassAlsoExplainsAFailure() {
    let file = Self.read(
      """
      product: shop
      rules:
        - states: path
          match: ['no till at {path}', {match: 'no drawer at {path}', class: file-missing}]
      """)
    #expect(file.rules.map(\.role) == [.failure, .fileError])
    #expect(file.rules.map(\.match.count) == [1, 2])
  }

  @Test(arguments: [
    ("{match: no till, states: till}", "states: \"till\" is none of"),
    ("{match: no till, states: path, class: file-missing}", "class: beside states"),
    ("{match: till is jammed}", "class is missing"),
    ("{match: a till, role: loud}", "role: \"loud\" is none of"),
    ("{match: a till, role: noise, proves: open}", "proves: allowed only in a rule with an id"),
  ])
  func saysWhatIsWrongWithARuleWithoutAnID(rule: String, message: String) {
    let problems = Self.read("rules: [\(rule)]", id: "mine").problems
    #expect(problems.contains { $0.message.hasPrefix(message) }, "\(problems)")
  }

  @Test func readsAProductFileOfTheFormerForm() {
    let file = Self.read(
      """
      product: shop
      ports: {80: http}
      ready: [shop is open]
      refuses:
        - {says: '^M in {a} or {a}{b c} costs 5$', class: tls, means: M., fix: F., versions: newer}
      harmless: [{says: floor is wet, why: It dries.}]
      """)
    #expect(file.problems == [])
    #expect(file.rules.map(\.role) == [.failure, .noise, .ready])
    #expect(file.rules.first?.match.map(\.text) == ["^^M in {a} or {} costs 5$$"])
    #expect(file.rules.first?.meaning == "M." && file.rules.first?.versions == nil)
  }

  @Test(arguments: [
    ("tls", [Rule.Role.failure, .hint]), ("aside", [.pointer, .summary]), ("no-class", []),
  ])
  func readsAWordingFileOfTheFormerForm(name: String, roles: [Rule.Role]) {
    let yaml = "class: \(name)\ntitle: T\nsays: ['a {b}']\nwords: ['{c']"
    let file = Self.read(yaml, id: "wording/\(name)")
    #expect(file.rules.map(\.role) == roles)
    #expect(file.problems.isEmpty == !roles.isEmpty)
  }
}
