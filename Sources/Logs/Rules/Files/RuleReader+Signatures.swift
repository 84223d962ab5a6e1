import Basics
import Findings
import LogStream
import Matching
import YAML

/// The keys of a rule with an id and a severity.
extension RuleReader {
  /// The minimum length of a signature's longest literal; a shorter one occurs in too many lines.
  static let minLiteralLength: Int = 4
  private static let maxTitleLength = 120
  private static let maxRate = 10_000

  mutating func readSignature(_ key: RuleKey, _ node: YAMLNode, into rule: inout Rule) {
    let name = key.rawValue
    switch key {
    case .id:
      if node.text != rule.id {
        report(node.line, "id: remove it; the id of a file with one rule is its path")
      }
    case .severity:
      rule.severity = choice(node, name, of: [.error, .warning, .info, .neutral]) ?? .warning
    case .in: rule.scope = choice(node, name, of: Rule.Scope.allCases) ?? .message
    case .where: readConditions(node, into: &rule)
    case .unless: rule.unless = templates(node, name, minLiteral: Self.minLiteralLength)
    case .captures: rule.captures = Set(list(node, name))
    case .product: rule.product = text(node, name) ?? rule.product
    case .services: rule.services = list(node, name).map { $0.lowercased() }
    case .identifies: rule.identifies = flag(node, name)
    case .ends: rule.ends = list(node, name)
    case .about: rule.about = templates(node, name)
    case .rate: rule.rate = rate(node)
    case .sequence: rule.sequence = sequence(node)
    case .proves: rule.proves = text(node, name) ?? ""
    case .provesNot: rule.provesNot = text(node, name) ?? ""
    case .shows: rule.condition = choice(node, name, of: LoggedCondition.allCases)
    case .also: rule.also = list(node, name)
    default: report(node.line, "\(name): not allowed in a rule with an id; give it a severity")
    }
  }

  /// Checks the keys against each other; returns whether the signature can be used.
  mutating func completeSignature(_ rule: inout Rule, _ node: YAMLNode) -> Bool {
    func has(_ key: RuleKey) -> Bool { node[key.rawValue] != nil }
    func line(_ key: String) -> Int { node[key]?.line ?? node.line }
    if let captures = rule.captures {
      let names = (rule.match + rule.fields.flatMap(\.alternatives)).flatMap(\.names)
      for name in captures.subtracting(names) {
        report(line("captures"), "captures: no placeholder \"\(name)\" in match or where")
      }
    }
    if rule.about.contains(where: \.keepsNothing) {
      report(line("about"), "about: needs a placeholder with a name")
    }
    if [!rule.about.isEmpty, rule.rate != nil, rule.sequence != nil].count(where: \.self) > 1 {
      report(node.line, "use only one of about, rate and sequence")
    }
    if has(.meaning) || has(.fix) && !(has(.title) && has(.severity)) {
      if !has(.meaning) { report(node.line, "meaning is missing") }
      if rule.title.isEmpty { rule.title = rule.meaning ?? "" }
      return rule.meaning != nil
    }
    // Without a meaning it is no cause of its own, and needs a title, a source and examples.
    for key in [RuleKey.title, .severity, .source, .examples] where !has(key) {
      report(node.line, "\(key) is missing")
    }
    if has(.examples), rule.matchExamples.isEmpty || rule.noMatchExamples.isEmpty {
      let key = rule.matchExamples.isEmpty ? "match" : "no-match"
      report(line("examples"), "examples: add at least one line under \(key)")
    }
    return !rule.title.isEmpty && has(.severity)
  }

  mutating func title(_ node: YAMLNode) -> String {
    let title = text(node, "title") ?? ""
    if title.isEmpty || title.containsBytes(of: "\n") { report(node.line, "title: one line") }
    if title.utf8.last == 0x2E { report(node.line, "title: remove the full stop at the end") }
    if title.utf8.count > Self.maxTitleLength, title.count > Self.maxTitleLength {
      report(node.line, "title: more than \(Self.maxTitleLength) characters")
    }
    return title
  }

  private mutating func readConditions(_ node: YAMLNode, into rule: inout Rule) {
    guard node.isMapping else { return report(node.line, "where: field names with templates") }
    for entry in node.entries {
      guard let field = entry.key.text else { continue }
      if field == "level" {
        let items = entry.value.items.isEmpty ? [entry.value] : entry.value.items
        rule.levels = Set(items.compactMap { choice($0, field, of: Level.allCases) })
      } else {
        let alternatives = templates(entry.value, field)
        rule.fields.append(Rule.FieldCondition(field: field, alternatives: alternatives))
      }
    }
  }

  private mutating func rate(_ node: YAMLNode) -> Rule.Rate? {
    checkKeys(node, ["count", "within"], of: "rate")
    guard let count = node["count"]?.text.flatMap({ Int($0) }), (2...Self.maxRate).contains(count)
    else {
      report(node.line, "rate: count must be a number from 2 to \(Self.maxRate)")
      return nil
    }
    return window(node).map { Rule.Rate(count: count, within: $0) }
  }

  private mutating func sequence(_ node: YAMLNode) -> Rule.Sequence? {
    checkKeys(node, ["then", "without", "within"], of: "sequence")
    let isWanted = node["then"] != nil
    guard let lines = node["then"] ?? node["without"], isWanted == (node["without"] == nil) else {
      report(node.line, "sequence: either then or without")
      return nil
    }
    let templates = templates(
      lines, isWanted ? "then" : "without", minLiteral: Self.minLiteralLength)
    guard !templates.isEmpty, let within = window(node) else { return nil }
    return Rule.Sequence(templates: templates, isWanted: isWanted, within: within)
  }

  private mutating func window(_ node: YAMLNode) -> Int64? {
    let nanoseconds = node["within"]?.text.flatMap(RuleDuration.nanoseconds)
    if nanoseconds == nil { report(node.line, "within: expected a time such as 30s, 5m or 500ms") }
    return nanoseconds
  }
}
