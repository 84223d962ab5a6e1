package import Failures
package import LogStream
import Matching
package import Rules
package import YAML

/// Marks the places of a block at which the literal of some signature stands, a known wording or a word
/// of failure, in small or capital letters.
///
/// It has no literals of signatures that a record has to be loud for, since the words find such lines, nor
/// of those for lines of `debug` and below only, which would have most of a healthy log read.
package struct SignaturePrefilter: Prefilter {
  /// Found out when the first block comes: a short log needs none of it.
  private let all: Lazy<[[UInt8]]>
  private let phrases: Lazy<KnownPhrases>
  /// Made for one log.
  private var scanner: LiteralScanner?

  package init(
    _ signatures: @autoclosure @escaping @Sendable () -> [Rule],
    phrases: Lazy<KnownPhrases> = Lazy { .none }
  ) {
    self.phrases = phrases
    all = Lazy {
      let found = signatures().filter(Self.isLookedFor).flatMap { signature in
        (signature.match + (signature.sequence?.templates ?? []))
          .flatMap { TemplateSpellings.of($0) ?? [] }
      }
      return Set(found).sorted { $0.lexicographicallyPrecedes($1) }
    }
  }

  /// The literals of the signatures, each once, sorted by bytes.
  package var literals: [[UInt8]] { all.value }

  package mutating func mark(_ block: ByteText, in places: inout MarkedPlaces) {
    block.withBytes(KeywordFilter.fold).withUnsafeBytes { bytes in
      // A literal is looked for by a part of it that is rare in this log.
      let scanner = self.scanner ?? LiteralScanner(folded, frequency: GramFrequency(of: bytes))
      self.scanner = scanner
      scanner.scan(bytes) { places.insert($0.offset) }
    }
  }

  private var folded: [[UInt8]] {
    (literals + FailureWords.all).map { $0.withUnsafeBytes(KeywordFilter.fold) }
      + phrases.value.literals
  }

  private static func isLookedFor(_ signature: Rule) -> Bool {
    guard signature.sequence == nil, let levels = signature.levels else { return true }
    return !levels.allSatisfy { $0 >= .warning || $0 < .info }
  }
}
