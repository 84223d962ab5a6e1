import Basics
import LogStream
import Matching
import Redaction

/// The keywords and one literal of each template, with what a hit of each means.
///
/// A record is searched once, for all that can matter while a log is read. Most rules without an id
/// only classify the few lines that were kept, and their literals would slow that search by a third.
final class LiteralTable: Sendable {
  /// What a hit of one literal means.
  enum Target: Sendable {
    /// A signature is worth comparing with the record.
    case signature(SignatureCandidate)
    /// The format with this index is worth comparing with the record.
    case format(Int)
    /// The line is worth keeping.
    case keyword(Keywords.Mark, length: Int)
    /// A part of a known message that no keyword marks, such as `database is locked`.
    case phrase(Keywords.Mark, length: Int)
    /// The line may label a secret.
    case secretCue
  }

  /// Searches the shapes of records, so its literals have a zero for each digit.
  let scanner: LiteralScanner
  /// By the index of the literal in `scanner`.
  let targets: [Target]
  /// For each literal, the range of its entries in `digits`.
  private let digitRanges: [Range<Int>]
  /// The digits that the literals really have, each with its offset in its literal.
  private let digits: [(offset: Int, value: UInt8)]
  /// The ids, and parts of ids, that literals name.
  let namedIDs: [[UInt8]]

  init(signatures: [CompiledSignature], messageRules: [MessageRule], formats: [LogFormat]) {
    var (literals, targets): ([[UInt8]], [Target]) = ([], [])
    func add(_ literal: [UInt8], _ target: Target) {
      literals.append(literal)
      targets.append(target)
    }
    for rule in messageRules {
      for literal in rule.literals {
        guard let mark = literal.mark else { continue }
        add(literal.bytes, .phrase(mark, length: literal.bytes.count))
      }
    }
    for (literal, mark) in Keywords.marked { add(literal, .keyword(mark, length: literal.count)) }
    for cue in LoggedSecrets.cues { add(cue, .secretCue) }
    for number in signatures.indices {
      for (index, template) in signatures[number].signature.match.enumerated() {
        let candidate = SignatureCandidate(number: number, templates: TemplateSet(index: index))
        add(template.longestLiteral, .signature(candidate))
      }
      for template in signatures[number].signature.sequence?.templates ?? [] {
        let candidate = SignatureCandidate(number: number, isSequence: true, templates: .all)
        add(template.longestLiteral, .signature(candidate))
      }
    }
    for (index, format) in formats.enumerated() {
      for (template, _) in format.match { add(template.longestLiteral, .format(index)) }
    }
    var (digits, digitRanges): ([(offset: Int, value: UInt8)], [Range<Int>]) = ([], [])
    var namedIDs: Set<[UInt8]> = []
    for (index, literal) in literals.enumerated() {
      let start = digits.count
      for offset in literal.indices where literal[offset].isDigit {
        digits.append((offset, literal[offset]))
        literals[index][offset] = literal[offset].zeroIfDigit
      }
      digitRanges.append(start..<digits.count)
      if digits.count > start { namedIDs.formUnion(LineShape.namedIDs(in: literal)) }
    }
    scanner = LiteralScanner(literals, isFolding: true)
    (self.digits, self.digitRanges, self.namedIDs) = (digits, digitRanges, Array(namedIDs))
    self.targets = targets
  }

  /// Whether a text has the digits of a literal that was found in its shape.
  @inline(__always)
  func hasDigits(of hit: LiteralScanner.Hit, in text: ByteText) -> Bool {
    digitRanges[hit.literal].allSatisfy { index in
      text.byte(hit.offset &+ digits[index].offset) == digits[index].value
    }
  }
}
