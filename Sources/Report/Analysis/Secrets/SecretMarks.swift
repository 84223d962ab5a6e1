import Basics
import Findings
import Intake
import Redaction

/// Finds the secrets that a single line would not give away to the redactor.
enum SecretMarks {
  /// Numbers some lines from 1, and marks the secrets that they show together, such as a key block.
  static func lines(_ texts: some Collection<String>, ofFile path: String? = nil) -> [Briefing.Line]
  {
    var scanner = Redactor()
    scanner.hidesUsers = false
    let bytes = Array(texts.joined(separator: "\n").utf8)
    let syntax = path.flatMap { path in FileSyntax(file: path, bytes) }
    var hidden = scanner.hiddenRanges(in: bytes, as: syntax)[...]
    return zip(1..., bytes.splitAtLineFeeds()).prefix(texts.count).map { number, slice in
      var line = Briefing.Line(number: number, text: String(decoding: slice, as: UTF8.self))
      hidden = hidden.drop { range in range.upperBound <= slice.startIndex }
      let parts = hidden.prefix { range in range.lowerBound < slice.endIndex }
      line.mark(
        parts.map { range in
          String(decoding: bytes[range.clamped(to: slice.indices)], as: UTF8.self)
        })
      // The redactor finds these itself, and knows when a trace only quotes a line of code.
      if path == nil, let marks = line.secrets, case let alone = Array(slice) {
        let found = scanner.hiddenRanges(in: alone).map { range in
          String(decoding: alone[range], as: UTF8.self)
        }
        if marks.allSatisfy(found.contains) { line.secrets = nil }
      }
      return line
    }
  }
}

extension Briefing.Line {
  /// Marks a line of an env file from its first secret to its last.
  mutating func mark(by policy: EnvironmentPolicy) {
    let parts = policy.secrets(in: text)
    guard let first = parts.first, let last = parts.last else { return }
    mark([String(text[first.startIndex..<last.endIndex])])
  }

  mutating func mark(_ parts: [String]) {
    let new = parts.map(\.trimmingBlanks).filter { part in
      !part.isEmpty && !Placeholder.occurs(in: part)
    }
    if !new.isEmpty { secrets = ((secrets ?? []) + new).distinct() }
  }
}
