import LogStream
import Synchronization
import YAML

/// Finds the templates that a text may match, by their longest literals.
final class TemplateIndex: Sendable {
  /// A template that a literal may be part of.
  struct Use: Hashable, Sendable {
    /// Its number in the `SignatureIndex`.
    var signature: Int
    /// Whether it is the template of `sequence` and not one of `match`.
    var isSequence: Bool
  }

  private let literals: SmallBlockSearch.Literals
  private let scanner: Lazy<LiteralScanner>
  /// How many texts were searched without a scanner.
  private let searched = Atomic(0)
  /// The template of each literal.
  private let uses: [Use]

  /// How many texts are searched before the scanner is made; a guess, not measured.
  private static let maxSearched = 256

  /// Takes the signatures that search one kind of text.
  init(_ signatures: [ListedSignature], _ scope: Signature.Scope) {
    var all: [[UInt8]] = []
    var uses: [Use] = []
    for number in signatures.indices where signatures[number].scope == scope {
      func enter(_ literals: [[UInt8]], isSequence: Bool) {
        for literal in literals {
          all.append(literal)
          uses.append(Use(signature: number, isSequence: isSequence))
        }
      }
      enter(signatures[number].literals, isSequence: false)
      enter(signatures[number].sequenceLiterals, isSequence: true)
    }
    literals = SmallBlockSearch.Literals(all)
    scanner = Lazy { [all] in LiteralScanner(all) }
    self.uses = uses
  }

  /// Makes what many texts will need.
  func prepare() { _ = scanner.value }

  /// Adds the templates some literal of which stands in a text, each once, in no set order.
  ///
  /// The scanner is kept by whoever asks again and again.
  func find(in text: ByteText, _ kept: inout LiteralScanner?, into found: inout [Use]) {
    if kept == nil, scanner.isMade || isWorthScanner { kept = scanner.value }
    let scanner = kept
    text.withBytes { bytes in
      if let scanner {
        scanner.scan(bytes) { add($0.literal, to: &found) }
      } else {
        literals.find(in: bytes) { add($0, to: &found) }
      }
    }
  }

  private func add(_ literal: Int, to found: inout [Use]) {
    if !found.contains(uses[literal]) { found.append(uses[literal]) }
  }

  /// Whether enough texts were searched without a scanner, this one counted.
  private var isWorthScanner: Bool {
    searched.add(1, ordering: .relaxed).newValue > Self.maxSearched
  }
}
