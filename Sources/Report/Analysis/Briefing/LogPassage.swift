import Basics
import Docker
import EvidenceFiles
import Findings
import Intake
import Interpretation
import LogStream
import Redaction
import Viewing

/// The lines of one container or build step around an error.
struct LogPassage {
  private(set) var lines: [String] = []
  /// The lines of the error's own record, such as a trace, and the one among them that states it.
  private var record: Range<Int> = 0..<0
  private var anchor: Int = 0
  /// The lines of a trace within the next three records.
  private var nextTrace: Range<Int> = 0..<0

  /// So many records are kept before the error, and as many after it.
  static let maxNeighbours: Int = 30
  private static let closeLines = 6
  private static let maxRecordBytes = 24 << 10
  private static let maxNeighbourBytes = 600
  private static let maxLineLength = 700

  /// `own` is the index of the record that has the quoted text.
  init(records: [String], own: Int, quoting quote: String) {
    for (index, text) in records.enumerated() {
      let start = lines.count
      lines += Self.lines(of: text)
      if index == own { record = start..<lines.count }
      if (1...3).contains(index - own), nextTrace.count < 2 { nextTrace = start..<lines.count }
    }
    let words = Self.mark(of: quote)
    anchor = record.last { index in lines[index].contains(words) } ?? record.lowerBound
  }

  init(records: [ViewedRecord], own: Int, quoting quote: String) {
    // A logger's message and its trace may be two records.
    let next = records.dropFirst(own + 1).first
    let isTraceNext = !records[own].text.contains(0x0A) && next?.text.contains(0x0A) == true
    var texts = records.enumerated().map { index, record in
      let isOwn = index == own || (index == own + 1 && isTraceNext)
      return record.shortText(isOwn ? Self.maxRecordBytes : Self.maxNeighbourBytes)
    }
    if isTraceNext {
      let trace = texts.remove(at: own + 1)
      texts[own] += "\n" + trace
    }
    self.init(records: texts, own: own, quoting: quote)
  }

  /// The output of a failed step is one error from its first line to its last.
  init(step output: [Evidence], error: Evidence?) {
    lines = output.map(\.text)
    record = lines.indices
    anchor = output.firstIndex { line in line == error } ?? max(0, lines.count - 1)
  }

  /// The end of a quote, by which its line is found again.
  static func mark(of quote: String) -> String {
    (quote.split(whereSeparator: "…\n".contains).first ?? "").suffix(40).trimmingBlanks
  }

  /// A structured record has its trace in one line, with escaped breaks.
  private static func lines(of text: String) -> [String] {
    let plain = text.utf8.contains(0x1B) ? EngineMessage.withoutColours(text) : text
    let unfolded =
      plain.hasPrefix("{")
      ? plain.replacing("\\n ", with: "\n ").replacing("\\n\\t", with: "\n\t") : plain
    return unfolded.split(whereSeparator: \.isNewline).compactMap { line in
      guard !line.allSatisfy(" \t^~|".contains) else { return nil }
      guard line.utf8.count > maxLineLength else { return String(line) }
      let whole = String(line)
      return SecretCut.text(whole.prefix(maxLineLength / 2)) + " … "
        + SecretCut.text(whole.suffix(maxLineLength / 2))
    }
  }

  /// The indices of the error's lines and of its closest neighbours, the most telling first.
  ///
  /// Of the frames of libraries, only those next to the error are kept.
  var core: [Int] {
    guard !record.isEmpty else { return [] }
    let own = byDistance(record)
    // A whole trace needs few neighbours.
    let reach = record.count > Self.closeLines ? 2 : Self.closeLines
    let close = (record.lowerBound - reach)..<(record.upperBound + reach)
    let causes = record.reversed().filter { index in lines[index].hasPrefix("Caused by") }
    let ends = [record.lowerBound] + record.suffix(2)
    let rest = [Array(causes.prefix(1)), ends, own, byDistance(close.clamped(to: lines.indices))]
      .joined()
    let telling = rest.distinct().filter { index in !isOfLibrary(index) }
    return (own.prefix(5) + telling).distinct { index in lines[index] }
  }

  /// The lines of the error's own record.
  var ownLines: [String] { core.filter(record.contains).map { index in lines[index] } }

  /// The error's line, the rest of its record, and the lines without a header that follow it.
  var message: [String] {
    guard !record.isEmpty else { return [] }
    let following = lines[record.upperBound...].prefix(Self.closeLines).prefix { line in
      line.first?.isNumber != true && line.first != "[" && line.first != "{"
    }
    return lines[anchor..<record.upperBound].filter { StackFrame($0[...]) == nil } + following
  }

  var coreLines: [String] { core.map { index in lines[index] } }

  /// The indices of the lines around the error, the nearest first, and one of each wording.
  var surroundings: [Int] {
    let outside = byDistance(lines.indices).filter { index in !isOfLibrary(index) }
    return outside.distinct { index in lines[index].filter { character in !character.isNumber } }
  }

  /// The innermost `Caused by` of the error's trace.
  ///
  /// A framework may first log an exception in one line, and its trace with the next message.
  var rootCause: String? {
    let isSummary = record.count == 1 && lines[anchor].contains("Exception")
    return lines[isSummary ? nextTrace : record].last { line in line.hasPrefix("Caused by: ") }.map
    { line in
      String(line.trimmingPrefix("Caused by: "))
    }
  }

  /// The lines below the error that go on with its message.
  var continuation: [String] {
    Array(
      lines[..<record.upperBound].dropFirst(anchor + 1).prefix(4).prefix { line in
        StackFrame(line[...]) == nil && !line.trimmingBlanks.hasPrefix("at ")
      })
  }

  /// A message goes on below its first line, so those lines count as nearer.
  private func byDistance(_ indices: Range<Int>) -> [Int] {
    func distance(_ index: Int) -> Int { index < anchor ? 2 * (anchor - index) : index - anchor }
    return indices.sorted { one, other in distance(one) < distance(other) }
  }

  /// Whether a line is a library's frame, or the source that Python quotes below one.
  private func isOfLibrary(_ index: Int) -> Bool {
    func isFrame(_ text: Substring) -> Bool { text.hasPrefix("at ") || text.hasPrefix("File \"") }
    func text(_ index: Int) -> Substring { lines[index].drop(while: " \t|".contains) }
    let isQuotedSource =
      index > 0 && text(index - 1).hasPrefix("File \"") && lines[index].contains("    ")
    let frame = !isFrame(text(index)) && isQuotedSource ? text(index - 1) : text(index)
    return isFrame(frame) && StackFrame(frame)?.isOfLibrary != false
  }
}
