import Docker
import Findings
import LogStream

/// The newest lines of a pipe, which may prove that it carries the present logs of some containers.
struct PipedLines {
  private struct Line: Hashable {
    var text: String
    /// The engine's stamp, in nanoseconds.
    var time: Int64?

    var unstamped: Line { Line(text: text) }
  }

  /// By compose's prefix; nil for a log without one.
  private var logs: [String?: [Line]]
  /// Nil unless Compose itself has written to the pipe.
  let compose: ComposeUpOutput?

  /// How many lines of each container are compared.
  private static let maxLines = 200

  init(_ bytes: [UInt8]) {
    let whole = bytes[..<(bytes.lastIndex(of: UInt8(ascii: "\n")) ?? 0)]
    logs = Self.lines(of: Array(whole)).mapValues { $0.suffix(Self.maxLines) }
    // Between prefixed lines, the others are compose's own.
    let own = ComposeUpOutput(logs[nil]?.map(\.text) ?? [])
    compose = logs.count > 1 || own.isStart || own.hasStoppedStack ? own : nil
    if compose != nil { logs[nil] = nil }
  }

  /// Whether each log of the pipe is that of one of the containers, at least up to a time.
  ///
  /// Another copy of the stack has the same names and words, so a line must also have a time.
  func are(
    of containers: [ListedContainer], upTo time: Timestamp, log: (ListedContainer) -> [UInt8]
  ) -> Bool {
    var shared: [Line] = []
    for (prefix, piped) in logs {
      var found: [Line]?
      for container in containers where found == nil {
        guard prefix.map(container.name.hasSuffix) ?? true else { continue }
        found = Self.end(of: piped, in: Self.lines(of: log(container))[nil] ?? [], upTo: time)
      }
      guard let found else { return false }
      shared += found
    }
    let clock = /\d\d:\d\d:\d\d|\d{10}\.\d{3}|\d{13}/
    return shared.contains { $0.time != nil || $0.text.prefix(1000).contains(clock) }
  }

  /// The last piped lines; nil unless the container wrote them, and no later one before the time.
  private static func end(of piped: [Line], in written: [Line], upTo time: Timestamp) -> [Line]? {
    let all = Set(piped)
    guard let last = written.lastIndex(where: { all.contains($0) || all.contains($0.unstamped) }),
      written.dropFirst(last + 1).first?.time ?? .max >= time.nanoseconds
    else { return nil }
    // Earlier lines may be those of a container that this one has replaced.
    let end = Array(piped.suffix(last + 1))
    return Set(written + written.map(\.unstamped)).isSuperset(of: end) ? end : nil
  }

  private static func lines(of bytes: [UInt8]) -> [String?: [Line]] {
    var options = LogReader.Options()
    options.keepsLinesApart = true
    var logs: [String?: [Line]] = [:]
    try? LogReader(options: options).read(from: MemorySource(bytes)) { record in
      guard !record.text.isEmpty else { return }
      logs[record.container, default: []].append(Line(text: record.text.string, time: record.time))
    }
    return logs
  }
}
