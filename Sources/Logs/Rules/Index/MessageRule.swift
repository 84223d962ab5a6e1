import Findings
import Matching
import YAML

/// A rule without an id, with the literals by which lines are searched for it.
///
/// A run needs few of the thousands of built-in rules, so those are read when a line first has one
/// of their literals.
struct MessageRule: Sendable {
  /// What a line must hold to match one template.
  struct Literal: Equatable, Sendable {
    let bytes: [UInt8]
    /// The mark by which a line with these bytes must be kept, unless a keyword gives it already.
    let mark: Keywords.Mark?
  }

  /// One for each template of `match`.
  let literals: [Literal]
  private let whole: Lazy<Rule?>

  /// A shorter part of a message, such as `port `, appears in too many lines.
  private static let minPhraseLength = 8

  init(_ rule: Rule) {
    let mark = Self.neededMark(rule.role, isListenerRule: rule.failureClass == .listensElsewhere)
    literals = rule.match.map { template in Self.literal(among: template.literals, mark) }
    whole = Lazy { rule }
  }

  /// Takes a built-in rule, which `read` reads on first use.
  init(_ packed: PackedYAML, read: @escaping @Sendable (YAMLNode) -> Rule?) {
    let role = packed["role"]?.node.text.flatMap(Rule.Role.init) ?? .failure
    let isListenerRule = packed["class"]?.node.text == FailureClass.listensElsewhere.rawValue
    let mark = Self.neededMark(role, isListenerRule: isListenerRule)
    literals = (packed["match"]?.node.texts ?? []).map { text in
      Self.literal(among: Template.looseLiterals(of: text), mark)
    }
    whole = Lazy { read(packed.node) }
  }

  /// Nil for a built-in rule with a mistake, which `patterns check` reports for its file.
  var rule: Rule? { whole.value }

  private static func literal(among literals: [[UInt8]], _ mark: Keywords.Mark?) -> Literal {
    let phrase = Template.longestUnescapedPart(of: literals, minLength: minPhraseLength)
    guard !phrase.isEmpty else { return Literal(bytes: Template.longest(of: literals), mark: nil) }
    let hasKeyword =
      mark != nil && literals.contains { literal in literal.withUnsafeBytes(Keywords.mark) == mark }
    return Literal(bytes: phrase, mark: hasKeyword ? nil : mark)
  }

  /// The mark by which a rule's lines must be kept; nil where they only qualify other lines.
  private static func neededMark(_ role: Rule.Role, isListenerRule: Bool) -> Keywords.Mark? {
    switch role {
    case .givenUp: .failure
    // `Listening on 127.0.0.1` is classified among the ready lines.
    case .failure: isListenerRule ? nil : .failure
    case .ready: .ready
    default: nil
    }
  }
}
