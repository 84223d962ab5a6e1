import EvidenceFiles
import Findings
import Intake
import LogStream
import Redaction
import ReportModel

/// Rereads the quoted logs, as far as needed, to add context lines around each quote.
package struct SurroundingLines {
  let files: [EvidenceFile]
  /// The number of lines before a quote, and after it.
  let count: Int

  /// The maximum of `count`.
  package static let maxCount = 50
  /// The limit for all quotes together; failing services come first, then findings.
  private static let maxLines = 3000

  func add(to report: inout TriageReport) {
    let findings = report.findings.filter { $0.kind == .log }.sorted { $0.severity > $1.severity }
    let quotes =
      report.decisive.map(\.evidence) + findings.flatMap(\.samples)
      + report.unexplained.map(\.sample)
    var seen: Set<Location> = []
    let locations = quotes.compactMap(Self.location).filter { seen.insert($0).inserted }
    var found: [Location: LinesAround] = [:]
    for (source, locations) in Dictionary(
      grouping: locations.prefix(Self.maxLines / (2 * count)), by: \.source)
    {
      // The logs of a paste share its path.
      for file in files where file.path == source && file.kind.isLog {
        for (line, around) in lines(of: file, around: locations.map(\.line).sorted()) {
          found[Location(source: source, line: line)] = around
        }
      }
    }
    func add(to evidence: inout Evidence) {
      evidence.around = Self.location(of: evidence).flatMap { found[$0] }
    }
    for index in report.decisive.indices { add(to: &report.decisive[index].evidence) }
    for index in report.unexplained.indices { add(to: &report.unexplained[index].sample) }
    for index in report.findings.indices {
      for sample in report.findings[index].samples.indices {
        add(to: &report.findings[index].samples[sample])
      }
    }
  }

  private struct Location: Hashable {
    var source: String
    var line: Int
  }

  private static func location(of evidence: Evidence) -> Location? {
    evidence.line.map { Location(source: evidence.source, line: $0) }
  }

  private func lines(of file: EvidenceFile, around wanted: [Int]) -> [Int: LinesAround] {
    // The first pass has already reported any read error.
    guard let opened = try? file.tree.open(file.entry) else { return [:] }
    let source = EndableSource(opened)
    var options = LogReader.Options(container: file.kind == .composeLog ? nil : LogPart.unnamed)
    options.keepsLinesApart = true
    let isRewritten = opened.rewritten != nil
    var collector = ContextCollector(wanted, count)
    try? LogReader(options: options).read(from: source) { record in
      guard !source.isEnded, isRewritten || collector.isNear(record.line) else { return }
      let name = record.container.map { $0.isEmpty ? "" : $0 + " | " } ?? ""
      collector.add(
        LinesAround.Line(
          number: record.line,
          text: name
            + record.text.withBytes { SecretCut.text($0, keeping: 0..<Evidence.maxTextLength) }))
      source.isEnded = collector.isDone
    }
    return collector.found
  }
}

/// Iterates over a log and keeps the context of the wanted lines.
private struct ContextCollector {
  private var wanted: ArraySlice<Int>
  private let count: Int
  private(set) var found: [Int: LinesAround] = [:]
  private var before: [LinesAround.Line] = []
  /// The wanted lines whose trailing context is incomplete.
  private var open: [Int] = []
  private var key = PrivateKeyLines()

  init(_ wanted: [Int], _ count: Int) {
    self.wanted = wanted[...]
    self.count = count
  }

  var isDone: Bool { wanted.isEmpty && open.isEmpty }

  /// Whether a line may be context of a wanted line.
  func isNear(_ line: Int) -> Bool {
    !open.isEmpty || wanted.first.map { line + count + PrivateKeyLines.maxCount >= $0 } ?? false
  }

  mutating func add(_ line: LinesAround.Line) {
    let line = LinesAround.Line(number: line.number, text: key.hiding(line.text))
    for target in open { found[target]?.after.append(line) }
    open.removeAll { (found[$0]?.after.count ?? count) >= count }
    while let next = wanted.first, next <= line.number {
      wanted.removeFirst()
      guard next == line.number else { continue }
      found[next] = LinesAround(before: before)
      open.append(next)
    }
    before.append(line)
    if before.count > count { before.removeFirst() }
  }
}

/// A source that can be ended early.
private final class EndableSource: ByteSource {
  var isEnded = false
  private let base: any ByteSource

  init(_ base: any ByteSource) { self.base = base }

  var rewritten: (any RewrittenText)? { base.rewritten }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    isEnded ? 0 : try base.read(into: buffer)
  }
}
