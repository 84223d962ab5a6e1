import Findings
import LogStream
@testable import Templates
import Foundation
import TestSupport
import Testing

/// Warnings and errors that no signature matches, mined in parts.
@Suite struct UnmatchedLinesTests {
  private static let messages = (0..<60).map { number in
    let kind = ["cannot reach peer", "disk is", "late by"][number % 3]
    return (
      "\(kind) \(number * 7)", number % 3 == 0 ? Severity.error : .warning,
      Timestamp(nanoseconds: Int64(1_000 + (number * 37) % 60))
    )
  }

  private static func add(_ number: Int, to lines: inout UnmatchedLines) {
    let (text, severity, time) = messages[number]
    let parser = RecordParser()
    text.withByteText { bytes in
      var record = parser.record(of: bytes)
      (record.line, record.time) = (number + 1, time.nanoseconds)
      record.level = severity == .error ? .error : .warning
      lines.add(record, source: "a.log")
    }
  }

  private static let whole: UnmatchedLines = {
    var lines = UnmatchedLines()
    for number in messages.indices { add(number, to: &lines) }
    return lines
  }()

  @Test func theMostSevereAndFrequentComeFirst() {
    let groups = Self.whole.groups
    #expect(groups.map(\.count) == [20, 20, 20])
    #expect(groups.first?.template == "cannot reach peer <*>")
    #expect(groups.first?.severity == .error)
    #expect(groups.first?.sample.time?.nanoseconds == 1_000)
  }

  @Test(arguments: 1...8)
  func partsInAnyOrderAreTheWhole(count: Int) {
    var parts = Array(repeating: UnmatchedLines(), count: count)
    for number in Self.messages.indices.reversed() {
      Self.add(number, to: &parts[(number * 11) % count])
    }
    var merged = UnmatchedLines()
    for part in parts.reversed() { merged.merge(part) }
    #expect(merged.groups == Self.whole.groups)
  }

  @Test func rowsKeepTheSampleKeyOfEarlierReleases() throws {
    let text = String(decoding: try JSONEncoder().encode(Self.whole), as: UTF8.self)
    #expect(text.contains(#""sample":[]"#))
    let earlier = text.replacing(#""sample":[]"#, with: #""sample":[104,105]"#)
    let read = try JSONDecoder().decode(UnmatchedLines.self, from: Data(earlier.utf8))
    #expect(read.groups == Self.whole.groups)
  }

  @Test func writtenAndReadItIsTheSame() throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    let bytes = try encoder.encode(Self.whole)
    let again = try JSONDecoder().decode(UnmatchedLines.self, from: bytes)
    #expect(again.groups == Self.whole.groups)
    #expect(try encoder.encode(again) == bytes)
  }
}
