import Basics
import BuiltInPatterns
import Findings
import LogStream
import Matching
import YAML

/// Parses the rules of a file, and collects all problems.
struct RuleReader {
  let file: PatternFile
  /// The product of the file; empty where it has none.
  var product = ""
  /// The tool that reports all messages of the file.
  var reporter: Rule.Reporter?
  private(set) var signatures: [Rule] = []
  private(set) var messages: [MessageRule] = []
  private(set) var fileErrors: [Rule] = []
  private(set) var problems: [PatternProblem] = []

  private static let classesByName: [String: FailureClass] = Dictionary(
    uniqueKeysWithValues: FailureClass.allCases.map { known in (known.rawValue, known) })

  init(_ file: PatternFile) {
    self.file = file
  }

  /// Reads the items of `rules`.
  mutating func read(list: [YAMLNode]) {
    for node in list { read(node, id: node["id"]?.text) }
  }

  /// Reads the `rules` of a built-in file, but leaves those for messages until they are needed.
  mutating func read(builtIn list: [PackedYAML]) {
    let unused = self
    let readLater: @Sendable (YAMLNode) -> Rule? = { node in
      var reader = unused
      reader.read(node, id: nil)
      return reader.messages.last?.rule
    }
    for item in list {
      if item["id"] == nil, item["states"] == nil {
        messages.append(MessageRule(item, read: readLater))
      } else {
        read(list: [item.node])
      }
    }
  }

  /// Reads a rule; with an id it is a signature.
  mutating func read(_ node: YAMLNode, id: String?) {
    guard node.isMapping else {
      return report(node.line, "expected a rule with keys, such as match")
    }
    let roleWithoutID: Rule.Role = node["states"] == nil ? .failure : .fileError
    var rule = newRule(id == nil ? roleWithoutID : .signature, at: node.line)
    if let id { (rule.id, rule.product) = (id, String(id.prefix { $0 != "/" })) }
    var seenKeys: UInt64 = 0
    var replacesData = false
    for entry in node.entries {
      let name = entry.key.text ?? "?"
      guard let (key, bit) = RuleKey.byName[name] else {
        reportUnknown(entry.key, RuleKey.allCases.map(\.rawValue), of: "a rule")
        continue
      }
      if seenKeys & bit != 0 { report(entry.key.line, "the key \"\(name)\" stands twice") }
      seenKeys |= bit
      if key == .replacesData {
        replacesData = flag(entry.value, name)
        continue
      }
      if readCommon(key, entry.value, into: &rule) { continue }
      if id == nil {
        readRole(key, entry.value, into: &rule)
      } else {
        readSignature(key, entry.value, into: &rule)
      }
    }
    if let name = node[RuleKey.procedure.rawValue] { addProcedure(name, to: &rule) }
    if replacesData { rule.unless += rule.role.isExact ? SystemErrors.exact : SystemErrors.loose }
    if let id, node["shows"] == nil { rule.condition = Self.formerCondition(ofID: id) }
    if rule.match.isEmpty, node["match"] == nil { report(node.line, "match is missing") }
    if id == nil ? completeRole(&rule) : completeSignature(&rule, node) { add(rule) }
  }

  func newRule(_ role: Rule.Role, at line: Int) -> Rule {
    Rule(
      id: file.id + ":" + String(line), role: role, file: file.path, line: line, product: product,
      isGeneral: product.isEmpty, reporter: reporter)
  }

  mutating func add(_ rule: consuming Rule) {
    guard !rule.match.isEmpty else { return }
    if rule.settingToRaise == nil { rule.settingToRaise = rule.settingNamedInFix }
    switch rule.role {
    case .signature: signatures.append(rule)
    case .fileError: fileErrors.append(rule)
    default: messages.append(MessageRule(rule))
    }
  }

  // MARK: Keys of all rules

  /// Returns whether the key is one that every rule may have.
  private mutating func readCommon(_ key: RuleKey, _ node: YAMLNode, into rule: inout Rule) -> Bool
  {
    switch key {
    case .match: readMatch(node, into: &rule)
    case .class: rule.failureClass = failureClass(node)
    case .title: rule.title = title(node)
    case .meaning: rule.meaning = sentence(node, "meaning", "what went wrong")
    case .fix: rule.fix = sentence(node, "fix", "what to do")
    case .check: rule.check = sentence(node, "check", "how to find the cause")
    case .procedure: break  // It is added after the fix, wherever that is written.
    case .states: rule.statement = statement(node)
    case .usualFix: rule.isFixUsual = flag(node, key.rawValue)
    case .raises: rule.settingToRaise = text(node, "raises")
    case .mode:
      rule.mode = text(node, "mode")
      if !["go-rwx", "o-rwx", "go-w", "o-w"].contains(rule.mode) {
        report(node.line, "mode: write go-rwx, o-rwx, go-w or o-w")
      }
    case .source: rule.source = text(node, "source") ?? ""
    case .versions:
      rule.versions = text(node, "versions").flatMap { VersionRange($0) }
      if rule.versions == nil {
        report(node.line, "versions: write relations as in \">=1.25.0 <1.31.17, 1.33\"")
      }
    case .examples:
      checkKeys(node, ["match", "no-match"], of: "examples")
      rule.matchExamples = examples(node["match"], "match")
      rule.noMatchExamples = examples(node["no-match"], "no-match")
    default: return false
    }
    return true
  }

  private mutating func addProcedure(_ node: YAMLNode, to rule: inout Rule) {
    guard let procedure = node.text.flatMap(Procedure.named) else {
      let names = Procedure.all.map(\.name).joined(separator: ", ")
      return report(node.line, "procedure: \"\(node.text ?? "")\" is none of \(names)")
    }
    rule.procedure = procedure.name
    rule.fix = rule.fix.map { own in own + " " + procedure.fix } ?? procedure.fix
  }

  /// An item of an exact rule's `match` may be a rule itself, whose templates then count for both.
  private mutating func readMatch(_ node: YAMLNode, into rule: inout Rule) {
    for item in node.items.isEmpty ? [node] : node.items {
      var templates = item
      if rule.role.isExact, let inner = item["match"] {
        read(item, id: nil)
        templates = inner
      }
      for (text, line) in strings(templates, "match") { addTemplate(text, at: line, to: &rule) }
    }
  }

  mutating func addTemplate(_ text: String, at line: Int, to rule: inout Rule) {
    let isLoose = !rule.role.isExact
    let minLiteral = rule.role == .signature ? Self.minLiteralLength : 1
    guard let template = template(text, "match", line, minLiteral, isLoose: isLoose) else { return }
    rule.match.append(template)
    rule.matchLines.append(line)
  }

  private mutating func examples(_ node: YAMLNode?, _ key: String) -> [Rule.Example] {
    node.map { strings($0, key).map(Rule.Example.init) } ?? []
  }

  // MARK: Rules with a role

  private mutating func readRole(_ key: RuleKey, _ node: YAMLNode, into rule: inout Rule) {
    switch key {
    case .object: rule.object = text(node, "object")
    case .reportedBy: rule.reporter = choice(node, key.rawValue, of: Rule.Reporter.allCases)
    case .unless where !rule.role.isExact:
      rule.unless = strings(node, key.rawValue).compactMap { text, line in
        template(text, key.rawValue, line, 1, isLoose: true)
      }
    case .anyProgram: rule.isGeneral = flag(node, key.rawValue) || product.isEmpty
    case .role:
      let roles = Rule.Role.allCases.filter { role in !role.isExact }
      rule.role = choice(node, "role", of: roles) ?? .failure
    default: report(node.line, "\(key.rawValue): allowed only in a rule with an id")
    }
  }

  private mutating func completeRole(_ rule: inout Rule) -> Bool {
    if rule.role == .fileError, rule.failureClass != nil {
      report(rule.line, "class: beside states, it belongs to an item of match")
    }
    guard rule.role == .failure || rule.role == .hint else { return true }
    if rule.failureClass == nil {
      report(rule.line, "class is missing; a rule with an id needs none")
    }
    if rule.isGeneral, rule.meaning == nil { rule.product = "" }
    return rule.failureClass != nil
  }

  // MARK: Values

  mutating func templates(_ node: YAMLNode, _ key: String, minLiteral: Int = 0)
    -> [Template]
  {
    strings(node, key).compactMap { template($0.text, key, $0.line, minLiteral) }
  }

  private mutating func template(
    _ text: String, _ key: String, _ line: Int, _ minLiteral: Int, isLoose: Bool = false
  ) -> Template? {
    do {
      let template = try Template(text, isLoose: isLoose)
      if template.literals.contains(where: { $0.count >= minLiteral }) { return template }
      report(line, "\(key): needs literal text of at least \(minLiteral) bytes")
    } catch {
      report(line, "\(key): \(error)")
    }
    return nil
  }

  mutating func failureClass(_ node: YAMLNode) -> FailureClass? {
    Self.classesByName[node.text ?? ""] ?? choice(node, "class", of: FailureClass.allCases)
  }

  mutating func choice<Value: RawRepresentable<String> & Equatable>(
    _ node: YAMLNode, _ key: String, of values: [Value]
  ) -> Value? {
    if let value = node.text.flatMap(Value.init), values.contains(value) { return value }
    let names = values.map(\.rawValue).joined(separator: ", ")
    report(node.line, "\(key): \"\(node.text ?? "")\" is none of \(names)")
    return nil
  }

  private mutating func sentence(_ node: YAMLNode, _ key: String, _ what: String) -> String? {
    if !node.isNull, node.text != "" { return text(node, key) }
    report(node.line, "\(key): say in one sentence \(what)")
    return nil
  }

  /// The text of a scalar, without the line break that a YAML block ends with.
  mutating func text(_ node: YAMLNode, _ key: String) -> String? {
    guard var text = node.text else {
      report(
        node.line, "\(key): expected a text; quote it when it begins with { or [, or holds : or #")
      return nil
    }
    while let last = text.utf8.last, last <= 0x20 { text.removeLast() }
    return text
  }

  mutating func flag(_ node: YAMLNode, _ key: String) -> Bool {
    if node.text != "true", node.text != "false" { report(node.line, "\(key): true or false") }
    return node.text == "true"
  }

  mutating func list(_ node: YAMLNode, _ key: String) -> [String] {
    strings(node, key).map { $0.text }
  }

  /// The texts of a scalar or of a list of scalars, each with its line.
  mutating func strings(_ node: YAMLNode, _ key: String) -> [(text: String, line: Int)] {
    if let text = node.text, !node.isNull { return [(text, node.line)] }
    if node.items.isEmpty {
      report(
        node.line, "\(key): expected a text or a list of texts; quote a text that holds : or #")
    }
    return node.items.compactMap { item in
      if let text = item.text, !text.isEmpty { return (text, item.line) }
      report(item.line, "\(key): expected a text; quote it when it holds : or #")
      return nil
    }
  }

  // MARK: Problems

  mutating func checkKeys(
    _ node: YAMLNode, _ known: [String], of what: String, tolerating others: [String] = []
  ) {
    for entry in node.entries {
      let key = entry.key.text ?? "?"
      if !known.contains(key), !others.contains(key) { reportUnknown(entry.key, known, of: what) }
    }
  }

  private mutating func reportUnknown(_ key: YAMLNode, _ known: [String], of what: String) {
    let names = known.sorted().joined(separator: ", ")
    report(key.line, "unknown key \"\(key.text ?? "?")\"; \(what) has \(names)")
  }

  mutating func report(_ line: Int, _ message: String) {
    problems.append(file.problem(line, message))
  }
}
