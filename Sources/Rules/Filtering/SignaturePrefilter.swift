package import LogStream
import Matching
package import YAML

/// Finds the lines that hold the literal of some signature, a known wording or a word of failure, in
/// small or capital letters.
///
/// It has no literals of signatures that a record has to be a warning or worse for, since the words find such lines, nor
/// of those for lines of `debug` and below only, which would have most of a healthy log read.
package struct SignaturePrefilter: Prefilter {
  /// Found out when the first block comes: a short log needs none of it.
  private let all: Lazy<[[UInt8]]>
  private let phrases: Lazy<KnownPhrases>
  /// Made for one log.
  private var scanner: LiteralScanner?

  package init(
    _ signatures: [Rule],
    phrases: Lazy<KnownPhrases> = Lazy { .none }
  ) {
    self.phrases = phrases
    all = Lazy {
      let found = signatures.filter(Self.isLookedFor).flatMap { signature in
        (signature.match + (signature.sequence?.templates ?? []))
          .flatMap { TemplateSpellings.of($0) ?? [] }
      }
      return Set(found).sorted { $0.lexicographicallyPrecedes($1) }
    }
  }

  /// The literals of the signatures, each once, sorted by bytes.
  package var literals: [[UInt8]] { all.value }

  package mutating func prepare(for block: ByteText) {
    let words = Self.levels + KeywordFilter.failure + KeywordFilter.ready + KeywordFilter.start
    // A literal is looked for by a part of it that is rare in this log.
    scanner = LiteralScanner(
      literals + words.map { Array($0.utf8) } + phrases.value.phrases, isFolding: true,
      sample: block)
  }

  package func mayMatter(_ line: ByteText) -> Bool { scanner?.contains(in: line) ?? true }

  /// A level that is missing here and in `KeywordFilter` hides a failure in a long log.
  private static let levels = [
    "warn", "severe", "critical", "[crit", "emerg", "alert",
    // Levels that are a number, and the field in which Go's programs put an error.
    "level\":40", "level\":50", "level\":60", "err=", "err\":", "err\\\":",
  ]

  private static func isLookedFor(_ signature: Rule) -> Bool {
    guard signature.sequence == nil, let levels = signature.levels else { return true }
    return !levels.allSatisfy { $0 >= .warning || $0 < .info }
  }
}
