package import Failures
import LogStream
import Matching
package import Rules
package import YAML

/// Signatures compiled for matching.
///
/// A class: all matchers share it.
package final class SignatureIndex: Sendable {
  /// What a matcher keeps between records: looking it up each time would cost more than its use.
  struct Scanners {
    fileprivate var messages: LiteralScanner?
    fileprivate var texts: LiteralScanner?
  }

  /// Sorted by id; a signature's number is its place here.
  private let listed: [CompiledSignature]
  /// Those that are searched in messages and errors, and those that are in whole records.
  private let messages: TemplateIndex
  private let texts: TemplateIndex
  /// Finds the lines that may matter in blocks of lines.
  package let prefilter: SignaturePrefilter
  /// The wordings of products, for which lines are kept too.
  package let phrases: Lazy<KnownPhrases>

  /// Compiles signatures.
  package init(_ signatures: [Rule], phrases: Lazy<KnownPhrases> = Lazy { .none }) {
    self.phrases = phrases
    listed = signatures.map(CompiledSignature.init)
    messages = TemplateIndex(signatures, .message)
    texts = TemplateIndex(signatures, .text)
    prefilter = SignaturePrefilter(signatures, phrases: phrases)
  }

  subscript(number: Int) -> CompiledSignature { listed[number] }

  var numbers: Range<Int> { listed.indices }

  /// The templates some literal of which stands where they are searched, each once, in no set order.
  func candidates(
    _ record: Record, _ searched: SearchedTexts, _ scanners: inout Scanners,
    into found: inout [TemplateIndex.Use]
  ) {
    found.removeAll(keepingCapacity: true)
    texts.find(in: record.text, &scanners.texts, into: &found)
    searched.forEach { messages.find(in: $0, &scanners.messages, into: &found) }
  }

  /// Makes what many records will need.
  package func prepare() {
    messages.prepare()
    texts.prepare()
  }

  /// The id of each number.
  package var ids: [String] { listed.map(\.signature.id) }
}
