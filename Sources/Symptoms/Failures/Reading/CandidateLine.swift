import Basics
package import Findings
import Health
import Interpretation

/// The level of a record; `quiet` is `info` and below.
package enum LineLevel: Int, Codable, Comparable, Sendable {
  case quiet, unknown, warning, error, fatal

  package static func < (left: LineLevel, right: LineLevel) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// One kind of line that a container wrote, kept until it is known what its log is about.
package struct CandidateLine: Codable, Equatable, Sendable {
  package var source: String
  /// 1-based.
  package var line: Int
  /// Where it stands for the last time.
  package var lastLine: Int
  package var time: Timestamp?
  package var recordLevel: LineLevel
  /// Whether a signature knows it, and not as trouble.
  package var isHarmless = false
  /// The first line as it stands in the log.
  package var written: String
  /// What the record says behind its header, with the lines that follow.
  package var messageText: String
  /// For each line of `messageText`, its distance from `line` in the log; nil where they follow each other.
  var lineOffsets: [Int]?
  /// How many records were of this kind, and the numbers of the first and last among those of the container.
  package var count = 1
  package var first: Int
  package var last: Int
  /// When it came last, and the shortest and longest time between two of them, in nanoseconds.
  package var lastTime: Timestamp?
  package var gaps: ClosedRange<Int64>?
  /// The ids of the signatures that match its first record.
  package var signatures: [String]?
  /// The innermost frame of the program's own code, where `messageText` may have lost it.
  var innermostFrame: StackFrame?
  /// Its last occurrences, and the time of the first where `time` is that of a later one.
  ///
  /// `FailureTally.suspects` fills both; they are not stored.
  var recent: [Moment] = []
  var firstTime: Timestamp?

  private enum CodingKeys: String, CodingKey {
    case source, line, lastLine, time, isHarmless, written, count, first, last
    case recordLevel = "loudness"
    case messageText = "said"
    case lastTime, gaps, signatures, lineOffsets, innermostFrame
  }

  static let maxWrittenLength = 600
  static let maxMessageLength = 1600

  /// Whether it repeats at a multiple of five seconds, as a line that a health check causes does.
  package var isSteady: Bool {
    guard let gaps, gaps.lowerBound > 1_900_000_000 else { return false }
    let second: Int64 = 1_000_000_000
    let step = 5 * second
    let off = min(gaps.lowerBound % step, step - gaps.lowerBound % step)
    return off < second / 4 && gaps.upperBound - gaps.lowerBound < second / 2
  }

  /// The number in the log of a 0-based line of `messageText`; details that were added follow the record.
  func lineNumber(at index: Int) -> Int {
    guard let lineOffsets, let last = lineOffsets.indices.last else { return line &+ index }
    return line &+ lineOffsets[min(index, last)] &+ max(0, index - last)
  }

  /// Of a long JSON line the part from its message on; other lines as they are.
  static func fromMessage(_ line: String) -> String {
    guard line.utf8.count > Evidence.maxTextLength, line.contains("{\"") else { return line }
    let keys = ["\"error\":", "\"err\":", "\"msg\":", "\"message\":"]
    let starts = keys.compactMap { line.firstRange(of: $0)?.lowerBound }
    return starts.min().map { "…" + line[$0...] } ?? line
  }

  /// Stands for one record from now on; its words stay as they are.
  mutating func reset(to event: LogEvent, number: Int) {
    if source != event.source { source = event.source }
    (line, lastLine, time, lastTime) = (event.line, event.line, event.time, event.time)
    (recordLevel, isHarmless) = (event.level, event.isHarmless)
    (count, first, last, gaps) = (1, number, number, nil)
  }

  /// The line in the words of its last record, if that one names another server port or line of a file.
  ///
  /// Lines that differ in numbers are of one kind, but the first may tell of a mistake that is mended.
  func updated(by latest: CandidateLine) -> CandidateLine {
    guard count > 1, latest.messageText != messageText,
      latest.serverPorts != serverPorts || isSuperseded(by: latest)
    else {
      return self
    }
    var line = latest
    (line.count, line.first, line.firstTime, line.gaps) = (count, first, time, gaps)
    return line
  }

  /// Whether a later reading of a file stops at another line.
  ///
  /// Errors of one reading come without a pause.
  private func isSuperseded(by latest: CandidateLine) -> Bool {
    gaps?.upperBound ?? 0 >= 1_000_000_000 && zip(namedLines, latest.namedLines).contains(where: !=)
  }

  /// The numbers behind `line`, as in `yaml: line 7: unknown field` or in each frame of a trace.
  private var namedLines: [Int] {
    let words = messageText.utf8.split { !$0.isAlphanumeric }
    return zip(words, words.dropFirst()).compactMap { word, number in
      word.elementsEqual("line".utf8) ? Int(String(decoding: number, as: UTF8.self)) : nil
    }
  }

  /// The ports in words such as `db:5432`, without those that the kernel gives to clients.
  private var serverPorts: [Int] {
    let bytes = Array(messageText.utf8.prefix(Self.maxWrittenLength))
    return bytes.split { !$0.isAlphanumeric && " \"'/,()[]".utf8.contains($0) }.compactMap { word in
      let parts = word.split(separator: UInt8(ascii: ":"))
      guard parts.count == 2, !parts[0].allSatisfy(\.isDigit) else { return nil }
      return Int(String(decoding: parts[1], as: UTF8.self)).flatMap { $0 < 32_768 ? $0 : nil }
    }
  }

  /// Counts it again.
  mutating func repeats(at time: Timestamp?, record: Int, line: Int) {
    count += 1
    last = record
    lastLine = line
    guard let time else { return }
    if let lastTime {
      let gap = max(0, time.nanoseconds &- lastTime.nanoseconds)
      gaps = min(gaps?.lowerBound ?? gap, gap)...max(gaps?.upperBound ?? gap, gap)
    }
    lastTime = time
  }

  /// Adds the same kind of line from a later part of the log.
  mutating func merge(_ later: CandidateLine) {
    if let before = lastTime, let after = later.time {
      let gap = max(0, after.nanoseconds &- before.nanoseconds)
      gaps = min(gaps?.lowerBound ?? gap, gap)...max(gaps?.upperBound ?? gap, gap)
    }
    if let more = later.gaps {
      gaps =
        min(
          gaps?.lowerBound ?? more.lowerBound, more.lowerBound)...max(
          gaps?.upperBound ?? more.upperBound, more.upperBound)
    }
    count += later.count
    last = max(last, later.last)
    lastLine = later.lastLine
    lastTime = later.lastTime ?? lastTime
  }

  /// Moves it behind what came before in the same source and container.
  mutating func shift(lines: Int, records: Int) {
    line += lines
    lastLine += lines
    first += records
    last += records
  }
}

extension CandidateLine {
  /// One record without its words.
  init(_ event: LogEvent, number: Int) {
    self.init(
      source: event.source, line: event.line, lastLine: event.line, time: event.time,
      recordLevel: event.level, isHarmless: event.isHarmless, written: "", messageText: "",
      first: number,
      last: number, lastTime: event.time)
  }
}
