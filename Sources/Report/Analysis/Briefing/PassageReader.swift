import Basics
import Diagnosis
import Docker
import EvidenceFiles
import Findings
import Intake
import LogStream
import ReportModel
import Viewing

/// Reads a log again for the records around an error; of a pipe or a very long log, only the end.
struct PassageReader {
  let reading: BundleReading

  /// Of a longer log, only the end is read.
  var maxWholeBytes: Int = Self.maxLogBytes

  private static let maxLogBytes = 64 << 20
  private static let tailBytes = 256 << 10
  /// The neighbours of a record are sought within so many lines, since other containers write between them.
  private static let reach = 1000

  /// Nil if the line is no longer there.
  func passage(around quote: Evidence) -> LogPassage? {
    guard let line = quote.line else { return nil }
    let mark = LogPassage.mark(of: quote.text)
    let logs = logs(at: quote.source)
    let isWhole = logs.allSatisfy { log in
      log.entry.isRereadable && log.entry.size <= maxWholeBytes
    }
    let all =
      isWhole
      ? records(of: logs, lines: (line - Self.reach)...(line + Self.reach))
      : records(of: logs.flatMap(end))
    let candidates = all.filter { record in !isWhole || record.line <= line }
    let quoted = candidates.last { record in
      (isWhole && record.line == line)
        || String(decoding: record.text, as: UTF8.self).containsBytes(of: mark)
    }
    return quoted.map { own in passage(around: own, among: all, quoting: quote.text) }
  }

  /// The last records of a service; in a crash loop, those of the run that failed.
  func end(of service: String) -> LogPassage? {
    let source = reading.outcome.logs.first { log in log.service == service }?.sources.last
    let all = records(of: logs(at: source ?? "").flatMap(end))
    let names = reading.outcome.report.topology.filter { entry in entry.service == service }
      .compactMap(\.container)
    let isOneContainer = reading.outcome.logs.count { log in log.sources.last == source } == 1
    let own = all.filter { record in
      isOneContainer || names.contains(record.service)
        || ContainerName.service(from: record.service) == service
    }
    let end = reading.endOfFailedRun(of: service) ?? .max
    let last = own.last { record in record.time ?? .min <= end } ?? own.last
    return last.map { own in passage(around: own, among: all, quoting: "") }
  }

  private func passage(around own: ViewedRecord, among all: [ViewedRecord], quoting text: String)
    -> LogPassage
  {
    let same = all.filter { record in record.service == own.service }
    let before = same.filter { record in record.line < own.line }.suffix(LogPassage.maxNeighbours)
    let after = same.filter { record in record.line > own.line }.prefix(LogPassage.maxNeighbours)
    return LogPassage(records: Array(before) + [own] + after, own: before.count, quoting: text)
  }

  private func logs(at path: String) -> [EvidenceFile] {
    reading.intake.files.filter { file in
      file.path == path && (file.kind.isLog || file.kind == .composeOutput)
    }
  }

  private func end(of log: EvidenceFile) -> [EvidenceFile] {
    guard log.entry.isRereadable else { return reading.rereadableIntake.files.filter(\.kind.isLog) }
    guard let tail = try? log.tail(Self.tailBytes, within: Self.maxLogBytes) else { return [] }
    let lines =
      tail.count < Self.tailBytes ? tail : Array(tail.drop { byte in byte != 0x0A }.dropFirst())
    var end = log
    end.entry = EvidenceEntry(path: log.path, bytes: lines)
    return [end]
  }

  private func records(of logs: [EvidenceFile], lines: ClosedRange<Int> = 0...Int.max)
    -> [ViewedRecord]
  {
    var kept: [ViewedRecord] = []
    var keys = PrivateKeys()
    var blocks: [String: SecretBlockLines] = [:]
    for log in logs {
      let cursor = LogCursor([log])
      var reached = 0
      func take(_ record: Record) {
        reached = record.line
        guard lines.contains(record.line), !record.text.isEmpty else { return }
        var viewed = ViewedRecord(record, service: record.container ?? "")
        keys.hide(in: &viewed)
        viewed.text = blocks[viewed.service, default: SecretBlockLines()].hiding(viewed.text)
        kept.append(viewed)
      }
      while reached <= lines.upperBound, cursor.advance(take) {}
    }
    return kept.sorted { one, other in one.line < other.line }
  }
}

extension BundleReading {
  /// When the last run of a crash loop ended, in nanoseconds; nil without a crash loop.
  package func endOfFailedRun(of service: String) -> Int64? {
    guard
      outcome.report.assessment.services.contains(where: {
        $0.name == service && $0.basis == .crashLoop
      }),
      let state = outcome.containers.first(where: { $0.service == service })?.state,
      let finished = state.finished
    else { return nil }
    // The engine may stamp a last line after the exit, and waits at least 100 ms before a restart.
    return min(finished.nanoseconds, .max - 50_000_000) + 50_000_000
  }
}
