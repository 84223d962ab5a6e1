import LogStream
package import YAML

/// Signatures compiled for matching.
///
/// A class: all matchers share it.
package final class SignatureIndex: Sendable {
  /// Sorted by id; a signature's number is its index here.
  private let signatures: [CompiledSignature]
  let templates: Lazy<TemplateIndex>
  /// Finds the lines of a long log that may matter.
  package let prefilter: SignaturePrefilter
  /// The wordings of products, for which lines are kept too.
  package let phrases: Lazy<KnownPhrases>

  /// Compiles signatures.
  package init(_ signatures: [Rule], phrases: Lazy<KnownPhrases> = Lazy { .none }) {
    let compiled = signatures.map(CompiledSignature.init)
    (self.signatures, self.phrases) = (compiled, phrases)
    templates = Lazy { TemplateIndex(compiled, phrases.value) }
    prefilter = SignaturePrefilter(signatures, phrases: phrases)
  }

  subscript(number: Int) -> CompiledSignature { signatures[number] }

  var numbers: Range<Int> { signatures.indices }

  /// Makes what the first record will need.
  package func prepare() { _ = templates.value }

  /// The id of each number.
  package var ids: [String] { signatures.map(\.signature.id) }
}
