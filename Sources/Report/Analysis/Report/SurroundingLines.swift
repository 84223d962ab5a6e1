package import Intake
package import Findings
import Basics
import LogStream
import Redaction
import ReportModel
import Viewing

/// Rereads the quoted logs, as far as needed, to add context lines around each quote.
package struct SurroundingLines {
  let files: [EvidenceFile]
  /// The number of lines before a quote, and after it.
  let count: Int

  /// The limit for all quotes together; failing services come first, then findings.
  private static let maxLines = 3000

  func add(to report: inout TriageReport) {
    let findings = report.findings.filter { $0.kind == .log }.sorted { $0.severity > $1.severity }
    let quotes =
      report.decisive.map(\.evidence) + findings.flatMap(\.samples)
      + report.unexplained.map(\.sample)
    let locations = quotes.compactMap(Self.location).distinct()
    var found: [Location: LinesAround] = [:]
    for (source, locations) in Dictionary(
      grouping: locations.prefix(Self.maxLines / (2 * count)), by: \.source)
    {
      // The logs of a paste share its path.
      for file in files where file.path == source && file.kind.isLog {
        for (line, around) in lines(of: file, around: Set(locations.map(\.line))) {
          found[Location(source: source, line: line)] = around
        }
      }
    }
    report.changeQuotes { quote in quote.around = Self.location(of: quote).flatMap { found[$0] } }
  }

  /// The lines around one quote; nil if its log cannot be read again.
  package static func around(_ quote: Evidence, in intake: EvidenceIntake, count: Int)
    -> LinesAround?
  {
    guard let line = quote.line,
      let file = intake.files.first(where: { $0.path == quote.source && $0.kind.isLog })
    else { return nil }
    return SurroundingLines(files: [file], count: count).lines(of: file, around: [line])[line]
  }

  private struct Location: Hashable {
    var source: String
    var line: Int
  }

  private static func location(of evidence: Evidence) -> Location? {
    evidence.line.map { Location(source: evidence.source, line: $0) }
  }

  private func lines(of file: EvidenceFile, around wanted: Set<Int>) -> [Int: LinesAround] {
    let (cursor, last) = (LogCursor([file], keepsLinesApart: true), wanted.max() ?? 0)
    var (window, keys) = (ContextWindow<ViewedRecord>(count: count), PrivateKeys())
    var kept: [LinesAround.Line] = []
    var reached = 0
    var blocks: [String: SecretBlockLines] = [:]
    func take(_ record: Record) {
      var line = ViewedRecord(record, service: record.container ?? "")
      keys.hide(in: &line)
      line.text = blocks[line.service, default: SecretBlockLines()].hiding(line.text)
      reached = line.line
      window.take(line, isMatch: wanted.contains(line.line)) { line in
        guard let line, kept.count < 2 * Self.maxLines else { return }
        let text = line.text.withUnsafeBytes {
          SecretCut.text($0, keeping: 0..<Evidence.maxTextLength)
        }
        let name = line.service.isEmpty ? "" : line.service + " | "
        kept.append(LinesAround.Line(number: line.line, text: name + text))
      }
    }
    // The first pass has already reported any read error.
    while reached < last || window.missing > 0, cursor.advance(take) {}
    var found: [Int: LinesAround] = [:]
    for (index, line) in kept.enumerated()
    where wanted.contains(line.number) && found[line.number] == nil {
      found[line.number] = LinesAround(before: Array(kept[..<index].suffix(count)))
      found[line.number]?.marked = line.text
      found[line.number]?.after = Array(kept[(index + 1)...].prefix(count))
    }
    return found
  }
}
