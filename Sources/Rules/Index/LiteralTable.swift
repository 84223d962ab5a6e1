import Findings
import LogStream
import Matching

/// The keywords and one literal of each template, in one scanner, with what a hit of each means.
final class LiteralTable: Sendable {
  /// What a hit of one literal means.
  enum Target: Sendable {
    /// A signature is worth comparing with the record.
    case signature(SignatureCandidate)
    /// The line is worth keeping.
    case keyword(Keywords.Mark, length: Int)
    /// A part of a known message that no keyword marks, such as `database is locked`.
    case phrase(Keywords.Mark, length: Int)
    /// A part of any other rule without an id; only kept lines are compared with those.
    case message
  }

  let scanner: LiteralScanner
  /// By the index of the literal.
  let targets: [Target]
  /// The templates of the rules without an id; their literals are the first of the scanner.
  private let messages: [(rule: Int, template: Template)]
  /// The indices of the `messages` without a literal, which every kept line is compared with.
  private let unindexedMessages: [Int]

  /// A shorter part of a message, such as `port `, stands in too many lines.
  private static let minPhraseLength = 8

  init(signatures: [Rule], messageRules: [Rule]) {
    var (literals, targets): ([[UInt8]], [Target]) = ([], [])
    func add(_ literal: [UInt8], _ target: Target) {
      literals.append(literal)
      targets.append(target)
    }
    var messages: [(rule: Int, template: Template)] = []
    for index in messageRules.indices {
      let mark = messageRules[index].neededMark
      for template in messageRules[index].match {
        messages.append((index, template))
        let (literal, target) = Self.entry(of: template, needing: mark)
        add(literal, target)
      }
    }
    unindexedMessages = literals.indices.filter { literals[$0].isEmpty }
    for (literal, mark) in Keywords.marked { add(literal, .keyword(mark, length: literal.count)) }
    for number in signatures.indices {
      for (index, template) in signatures[number].match.enumerated() {
        let candidate = SignatureCandidate(number: number, templates: TemplateSet(index: index))
        add(template.longestLiteral, .signature(candidate))
      }
      for template in signatures[number].sequence?.templates ?? [] {
        let candidate = SignatureCandidate(number: number, isSequence: true, templates: .all)
        add(template.longestLiteral, .signature(candidate))
      }
    }
    scanner = LiteralScanner(literals, isFolding: true)
    (self.targets, self.messages) = (targets, messages)
  }

  /// The templates of rules without an id that may match a line, in the order of the rules.
  func messageCandidates(in text: FoldedText) -> [(rule: Int, template: Template)] {
    var found = Set(unindexedMessages)
    text.folded.withUnsafeBytes { bytes in
      scanner.scan(bytes) { if $0.literal < messages.count { found.insert($0.literal) } }
    }
    return found.sorted().map { messages[$0] }
  }

  /// The literal of a message: its longest part that JSON does not escape.
  private static func entry(of template: Template, needing mark: Keywords.Mark?) -> (
    literal: [UInt8], target: Target
  ) {
    var longest: ArraySlice<UInt8> = []
    var isMarked = false
    for literal in template.literals {
      for part in literal.split(whereSeparator: isEscapedInJSON) {
        if part.count > longest.count { longest = part }
        isMarked = isMarked || mark == nil || part.withUnsafeBytes(Keywords.mark) == mark
      }
    }
    guard longest.count >= minPhraseLength else { return ([], .message) }
    guard let mark, !isMarked else { return (Array(longest), .message) }
    return (Array(longest), .phrase(mark, length: longest.count))
  }

  /// Go's encoder and the engine's also escape the signs of HTML tags.
  private static func isEscapedInJSON(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "\"", "\\", "<", ">", "&": true
    default: false
    }
  }
}

extension Rule {
  /// The mark by which its lines must be kept; nil where they only qualify other lines.
  fileprivate var neededMark: Keywords.Mark? {
    switch role {
    case .givenUp: .failure
    // `Listening on 127.0.0.1` is classified among the ready lines.
    case .failure: failureClass == .listensElsewhere ? nil : .failure
    case .ready: .ready
    default: nil
    }
  }
}
