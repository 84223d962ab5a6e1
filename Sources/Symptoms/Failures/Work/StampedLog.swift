package import Findings
import Rules

/// The output of `docker logs --timestamps`, of which the lines before any time can be looked up.
package struct StampedLog: Sendable {
  /// One line, without its timestamp.
  package struct Line: Sendable {
    package let time: Timestamp
    /// The same for lines that differ only in numbers, and for requests of one method and path.
    package let kind: UInt64
    /// The status, if it reports a request.
    package let status: Int?
    /// Whether it reports a server error or an abandoned request, or has a word of failure.
    package let isTrouble: Bool
    private let message: ArraySlice<UInt8>

    fileprivate init?(_ bytes: ArraySlice<UInt8>) {
      let stamp = bytes.prefix(40).prefix { $0 != UInt8(ascii: " ") }
      guard let time = Timestamp(rfc3339: String(decoding: stamp, as: UTF8.self)) else {
        return nil
      }
      let message = bytes.dropFirst(stamp.count + 1).prefix(2048)
      let request = message.withUnsafeBytes { LoggedRequest($0) }
      (self.time, self.message, status) = (time, message, request?.status)
      kind = request?.kind ?? message.withUnsafeBytes(FailureTally.shape)
      isTrouble =
        request.map { $0.status >= 499 } ?? (message.withUnsafeBytes(Keywords.mark) == .failure)
    }

    package var text: String { String(decoding: message, as: UTF8.self) }

    package var isWork: Bool { !isTrouble && status ?? 0 < 400 && !message.isEmpty }

    /// The path of its request, without the query.
    package var path: String? {
      guard status != nil else { return nil }
      return text.split { " \"=".contains($0) }.first { $0.hasPrefix("/") }
        .map { String($0.prefix { $0 != "?" }.prefix(80)) }
    }
  }

  private let bytes: [UInt8]

  package init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// The last lines up to a time, or of the whole log, oldest first.
  package func last(_ count: Int, until time: Timestamp? = nil) -> [Line] {
    var end = time.map(offset) ?? bytes.count
    var lines: [Line] = []
    for _ in 0..<count where end > 0 {
      let range = line(around: end - 1)
      if let line = Line(bytes[range]) { lines.append(line) }
      end = range.lowerBound
    }
    return lines.reversed()
  }

  private func line(around index: Int) -> Range<Int> {
    let start = bytes[..<index].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return start..<(bytes[index...].firstIndex(of: 0x0A) ?? bytes.count)
  }

  private func offset(after time: Timestamp) -> Int {
    var (low, high) = (0, bytes.count)
    while low < high {
      let range = line(around: (low + high) / 2)
      if Line(bytes[range])?.time ?? time > time {
        high = range.lowerBound
      } else {
        low = range.upperBound + 1
      }
    }
    return high
  }
}

extension Collection<StampedLog.Line> {
  /// The ordinary lines of the most frequent kind, unless they came in one burst as at a start.
  package var work: [StampedLog.Line] {
    let series = Dictionary(grouping: filter(\.isWork), by: \.kind).filter { _, lines in
      lines[lines.count - 1].time.seconds(since: lines[0].time) >= 2
    }
    return series.max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.value ?? []
  }
}
