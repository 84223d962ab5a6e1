package import Findings
import Interpretation
import LogStream
package import Rules

/// The output of `docker logs --timestamps`, of which the lines before any time can be looked up.
package struct StampedLog: Sendable {
  package typealias Line = TailLine

  private let bytes: [UInt8]
  private let index: RuleIndex

  package init(_ bytes: [UInt8], _ index: RuleIndex? = nil) {
    (self.bytes, self.index) = (bytes, index ?? .builtInFormats)
  }

  package static func time(of line: ArraySlice<UInt8>) -> Timestamp? {
    Timestamp(rfc3339: String(decoding: line.prefix(40).prefix { $0 != 0x20 }, as: UTF8.self))
  }

  /// The last lines up to a time, or of the whole log, oldest first.
  package func last(_ count: Int, until time: Timestamp? = nil) -> [Line] {
    last(count, until: time) { _ in }
  }

  func last(_ count: Int, until time: Timestamp? = nil, observe: (LogEvent) -> Void) -> [Line] {
    var end = time.map(offset) ?? bytes.count
    var lines: [ArraySlice<UInt8>] = []
    for _ in 0..<count where end > 0 {
      let range = line(around: end - 1)
      lines.append(bytes[range])
      end = range.lowerBound
    }
    let interpreter = TextInterpreter(index)
    return lines.reversed().compactMap { line in
      guard let stamp = Self.time(of: line) else { return nil }
      let text = line.drop { byte in byte != 0x20 }.dropFirst()
      return text.withUnsafeBytes { buffer in
        let event = interpreter.event(of: ByteText(buffer)) { record in
          record.time = stamp.nanoseconds
        }
        observe(event)
        return Line(text, at: stamp, event)
      }
    }
  }

  private func line(around index: Int) -> Range<Int> {
    let start = bytes[..<index].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return start..<(bytes[index...].firstIndex(of: 0x0A) ?? bytes.count)
  }

  private func offset(after time: Timestamp) -> Int {
    var (low, high) = (0, bytes.count)
    while low < high {
      let range = line(around: (low + high) / 2)
      if Self.time(of: bytes[range]) ?? time > time {
        high = range.lowerBound
      } else {
        low = range.upperBound + 1
      }
    }
    return high
  }
}

extension Collection<StampedLog.Line> {
  /// The lines whose kind came at several times, and not in one burst as at a start.
  package var recurring: [StampedLog.Line] {
    let series = Dictionary(grouping: self, by: \.kind).filter { _, lines in
      lines[lines.count - 1].time.seconds(since: lines[0].time) >= 2
    }
    return filter { line in series[line.kind] != nil }
  }

  /// The recurring ordinary lines of the most frequent kind.
  package var work: [StampedLog.Line] {
    let series = Dictionary(grouping: filter(\.isWork).recurring, by: \.kind)
    return series.max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.value ?? []
  }
}
