package import Failures
import LogStream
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

  /// Sorted by id, as in `signatures`.
  let entries: [CompiledSignature]
  /// Those that are searched in messages and errors, and those that are in whole records.
  private let messages: TemplateIndex
  private let texts: TemplateIndex
  /// Finds the lines that may matter in blocks of lines.
  package let prefilter: SignaturePrefilter
  /// The wordings of products, for which lines are kept too.
  package let phrases: Deferred<KnownPhrases>

  /// Compiles signatures.
  package init(_ signatures: [Signature], phrases: Deferred<KnownPhrases> = Deferred { .none }) {
    self.phrases = phrases
    entries = signatures.map { CompiledSignature($0) }
    messages = TemplateIndex(signatures, .message)
    texts = TemplateIndex(signatures, .text)
    prefilter = SignaturePrefilter(signatures, phrases: phrases)
  }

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

  /// All signatures, sorted by id.
  package var signatures: [Signature] { entries.map(\.signature) }
}
