import BuiltInPatterns
package import Matching
import YAML

/// Finds the rules that may match a line with one search, without trying each of thousands.
///
/// A class: all matchers share it.
package final class RuleIndex: Sendable {
  /// One template of a rule without an id that matches a line.
  package struct MessageHit {
    package var rule: Rule
    package var template: Template
    package var match: LooseMatch

    /// Whether the wording is long enough to count in the log of another product.
    package var isLong: Bool { template.letterCount >= 18 }
    package var holdsForAnyProduct: Bool { (rule.isGeneral || isLong) && !template.leavesReason }
  }

  /// Sorted by id; a signature's number is its index here.
  private let signatures: [CompiledSignature]
  private let messages: [MessageRule]
  private let messageTable: Lazy<MessageTable>
  /// Built for the first line, which commands such as `patterns list` never have.
  let table: Lazy<LiteralTable>
  /// How many shapes of lines each matcher remembers.
  let maxShapes: Int

  package let formats: [LogFormat]
  /// The indices of the formats without a template, which every structured record is compared with.
  let formatsOfFields: [Int]

  /// The built-in formats without any rule, for callers that have no library.
  package static let builtInFormats: RuleIndex = RuleIndex(
    signatures: [], messageRules: [],
    formats: BuiltInPatterns.files.filter { $0.id.hasPrefix("formats/") }
      .flatMap { RuleFile(PatternFile($0)).formats })

  init(
    signatures: [CompiledSignature], messageRules: [MessageRule], formats: [LogFormat],
    maxShapes: Int = ShapeCache.usualMaxShapes
  ) {
    self.maxShapes = maxShapes
    self.formats = formats
    formatsOfFields = formats.indices.filter { formats[$0].match.isEmpty }
    self.signatures = signatures
    messages = messageRules
    messageTable = Lazy { MessageTable(messageRules) }
    table = Lazy {
      LiteralTable(signatures: signatures, messageRules: messageRules, formats: formats)
    }
  }

  /// Builds the search tables now, instead of at the first line.
  package func prepare() { _ = (table.value, messageTable.value) }

  /// The rules without an id; asking for them reads all.
  package var messageRules: [Rule] { messages.compactMap(\.rule) }

  subscript(number: Int) -> CompiledSignature { signatures[number] }

  var numbers: Range<Int> { signatures.indices }

  /// The id of each number.
  package var ids: [String] { signatures.map { $0.signature.id } }

  /// The templates of rules without an id that match a line, in the order of the rules.
  package func messageHits(in text: FoldedText) -> [MessageHit] {
    messageTable.value.candidates(in: text).compactMap { number, index in
      guard let rule = messages[number].rule, let template = rule.match.dropFirst(index).first,
        let match = template.looseMatch(in: text), !rule.excludes(text)
      else { return nil }
      return MessageHit(rule: rule, template: template, match: match)
    }
  }

  /// The rules without an id that match a line.
  package func messageRules(matching line: String) -> [Rule] {
    messageHits(in: FoldedText(line)).map(\.rule)
  }
}
