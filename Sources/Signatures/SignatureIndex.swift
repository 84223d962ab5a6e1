package import Failures
import LogStream
import Matching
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
  private let listed: [ListedSignature]
  /// Those that are searched in messages and errors, and those that are in whole records.
  private let messages: TemplateIndex
  private let texts: TemplateIndex
  /// Finds the lines that may matter in blocks of lines.
  package let prefilter: SignaturePrefilter
  /// The wordings of products, for which lines are kept too.
  package let phrases: Lazy<KnownPhrases>

  /// Compiles signatures.
  package convenience init(_ signatures: [Signature]) {
    self.init(signatures.map(ListedSignature.init), Lazy { .none })
  }

  /// Compiles a library's signatures, each when a line first needs it.
  package convenience init(
    of library: SignatureLibrary, phrases: Lazy<KnownPhrases> = Lazy { .none }
  ) {
    self.init(library.listed, phrases)
  }

  private init(_ listed: [ListedSignature], _ phrases: Lazy<KnownPhrases>) {
    self.phrases = phrases
    self.listed = listed
    messages = TemplateIndex(listed, .message)
    texts = TemplateIndex(listed, .text)
    prefilter = SignaturePrefilter(listed.map(\.compiled.signature), phrases: phrases)
  }

  subscript(number: Int) -> CompiledSignature { listed[number].compiled }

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
  package var ids: [String] { listed.map(\.id) }
}
