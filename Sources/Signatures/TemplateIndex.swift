import LogStream
import Matching
import Rules
import YAML
import Synchronization

/// Finds the templates that a text may match, by their longest literals.
final class TemplateIndex: Sendable {
  /// A template that a literal may be part of.
  struct Use: Hashable, Sendable {
    /// Its number in the `SignatureIndex`.
    var signature: Int
    /// Whether it is the template of `sequence` and not one of `match`.
    var isSequence: Bool
  }

  private let scanner: Lazy<LiteralScanner>
  /// The template of each literal.
  private let uses: [Use]

  /// Takes the signatures that search one kind of text.
  init(_ signatures: [Rule], _ scope: Rule.Scope) {
    var all: [[UInt8]] = []
    var uses: [Use] = []
    for number in signatures.indices where signatures[number].scope == scope {
      func enter(_ templates: [Template], isSequence: Bool) {
        for template in templates {
          all.append(template.longestLiteral)
          uses.append(Use(signature: number, isSequence: isSequence))
        }
      }
      enter(signatures[number].match, isSequence: false)
      enter(signatures[number].sequence?.templates ?? [], isSequence: true)
    }
    scanner = Lazy { [all] in LiteralScanner(all) }
    self.uses = uses
  }

  /// Makes what many texts will need.
  func prepare() { _ = scanner.value }

  /// Adds the templates some literal of which stands in a text, each once, in no set order.
  ///
  /// The scanner is kept by whoever asks again and again.
  func find(in text: ByteText, _ kept: inout LiteralScanner?, into found: inout [Use]) {
    let scanner = kept ?? scanner.value
    kept = scanner
    text.withBytes { bytes in
      scanner.scan(bytes) {
        if !found.contains(uses[$0.literal]) { found.append(uses[$0.literal]) }
      }
    }
  }
}
