import Basics

/// Where the values of YAML, of a passage of settings or of source code are, so that redaction leaves the syntax alone.
package struct ScalarRanges {
  /// The bytes between the quotes, in order; of YAML also plain scalars and comments.
  private let ranges: [Range<Int>]
  /// Nil unless it is source code.
  private(set) var code: SourceCode?
  /// The values that are secret because of their key path, such as `Jwt.Key`.
  private let secrets: [SecretSpan]

  package init(_ ranges: [Range<Int>], secrets: [Range<Int>] = []) {
    self.ranges = ranges.sorted { $0.lowerBound < $1.lowerBound }
    self.secrets = secrets.map { range in SecretSpan(range: range, kind: .secret) }
  }

  package init(source bytes: [UInt8], language: SourceLanguage) {
    self.init([])
    code = SourceCode(bytes, language: language)
  }

  /// The secrets that `scan` finds, each cut to the scalar in which it begins; they may overlap.
  func matches(in bytes: [UInt8], scan: ([UInt8]) -> [Redactor.Match]) -> [Redactor.Match] {
    var matches: [Redactor.Match] = secrets.compactMap { span in
      let value = bytes[span.range]
      return SecretUse(kind: span.kind).hides(value) ? (span.range, value, span.kind) : nil
    }
    var (pending, starts): ([Range<Int>], Set<Int>) = ([bytes.indices], [])
    var budget = 16 * bytes.count + 1 << 20  // bytes; keeps the time linear
    while let part = pending.popLast() {
      for match in scan(Array(bytes[part])) {
        let start = part.lowerBound + match.range.lowerBound
        let found = start..<(start + match.range.count)
        let kept = budget > 0 ? values(of: found, in: bytes) : [found]
        matches += kept.map { ($0, $0 == found ? match.secret : bytes[$0], match.kind) }
        // The scan has skipped what it took for the secret, and another one may stand there.
        let next = kept.first { $0.contains(start) }?.upperBound ?? start + 1
        guard next < found.upperBound, starts.insert(next).inserted else { continue }
        let end = scalars(from: found.upperBound).dropFirst(2).first.map { $0.upperBound + 1 }
        pending.append(next..<min(end ?? .max, bytes.count))
        budget -= pending[pending.count - 1].count
      }
    }
    return matches
  }

  /// The parts of a range that may be replaced.
  private func values(of found: Range<Int>, in bytes: [UInt8]) -> [Range<Int>] {
    let touched = scalars(from: found.lowerBound).prefix { $0.lowerBound < found.upperBound }
    if let scalar = touched.first, scalar.contains(found.lowerBound) {
      guard bytes.has("\"", at: scalar.lowerBound - 1) else { return [found.clamped(to: scalar)] }
      let start = Self.escape(around: found.lowerBound, in: bytes)?.lowerBound ?? found.lowerBound
      let end = Self.escape(around: found.upperBound, in: bytes)?.upperBound ?? found.upperBound
      return [(start..<end).clamped(to: scalar)]
    }
    // A list under the name of a secret holds secrets; a mapping mostly describes one.
    let isList = bytes.has("[", at: found.lowerBound) && !bytes[found].contains(UInt8(ascii: "{"))
    return touched.filter { !$0.isEmpty && (isList || SecretValues.isStrong(bytes[$0])) }
  }

  /// The scalars that end after an index.
  private func scalars(from index: Int) -> ArraySlice<Range<Int>> {
    ranges.dropFirst(ranges.insertionIndex { $0.upperBound <= index })
  }

  /// The escape sequence that a cut before an index would split.
  private static func escape(around index: Int, in bytes: [UInt8]) -> Range<Int>? {
    guard let slash = bytes[..<index].suffix(5).lastIndex(where: \.isBackslash),
      (slash - bytes.run(before: slash, limit: 256, while: \.isBackslash)).isMultiple(of: 2)
    else { return nil }
    let end = slash + (bytes.has("u", at: slash + 1) ? 6 : 2)
    return index < end ? slash..<end : nil
  }
}
