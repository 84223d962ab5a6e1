import Basics
package import Findings
import Health
import Interpretation

/// One kind of line of an activity, or one of its last records, as the classifier reads it.
package struct CandidateLine: Equatable, Sendable {
  package var source: String
  /// 1-based.
  package var line: Int
  package var time: Timestamp?
  /// The level of its event, and that of its header.
  let level: LineLevel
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
  var recent: [Moment] = []
  var firstTime: Timestamp?
  var isCountPartial = false
  var namedLevel: LineLevel?
  var errorKey: ErrorGroup.Key?
  /// See `LineSample.chain`.
  var keptChain: [Int]?

  /// The indexes of the lines of `messageText` that state its exceptions, the innermost first.
  var chain: [Int] {
    let lines = messageText.split(separator: "\n", omittingEmptySubsequences: false)
    guard let keptChain else { return ExceptionChain.indexes(in: lines) }
    return keptChain.compactMap { distance in
      lines.indices.last { index in lineNumber(at: index) == line &+ distance }
    }
  }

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
    let bytes = Array(messageText.utf8.prefix(Excerpt.maxWrittenLength))
    return bytes.split { !$0.isAlphanumeric && " \"'/,()[]".utf8.contains($0) }.compactMap { word in
      let parts = word.split(separator: UInt8(ascii: ":"))
      guard parts.count == 2, !parts[0].allSatisfy(\.isDigit) else { return nil }
      return Int(String(decoding: parts[1], as: UTF8.self)).flatMap { $0 < 32_768 ? $0 : nil }
    }
  }

  /// The line with the next record, if it ends in a colon and that record is no failure of its own.
  ///
  /// `These settings are unsupported:` says nothing without the list below it.
  func continued(in activity: Activity) -> CandidateLine {
    guard messageText.hasSuffix(":"), !messageText.contains("\n"), recordLevel >= .unknown,
      let next = activity.kinds.first(where: { $0.bursts.kept.first?.first.record == first + 1 }),
      next.role == .ordinary, next.bursts.kept.first?.first.line == line + 1
    else { return self }
    var joined = self
    joined.messageText += " " + next.text.trimmingBlanks
    joined.written += " " + next.text.trimmingBlanks
    return joined
  }
}

extension CandidateLine {
  init(_ sample: LineSample) {
    let (words, place) = (sample.excerpt.words, sample.place)
    self.init(
      source: sample.source, line: place.line, time: place.time, level: sample.level,
      recordLevel: sample.recordLevel,
      isHarmless: sample.isHarmless, written: Self.fromMessage(words.written),
      messageText: words.message, lineOffsets: words.lineOffsets, first: place.record,
      last: place.record, lastTime: place.time, signatures: sample.signatures,
      innermostFrame: sample.frame, errorKey: sample.errorKey, keptChain: sample.chain)
  }

  init(_ kind: Activity.Kind, of lines: LineKinds) {
    self.init(kind.first)
    (count, last, gaps) = (kind.bursts.count, kind.end, kind.gaps)
    lastTime = kind.bursts.kept.last?.last.time
    if let latest = kind.latest { self = updated(by: CandidateLine(latest)) }
    recent = lines.recentPlaces(of: kind).map(Moment.init)
    isCountPartial = lines.isCountPartial(kind)
    namedLevel = kind.first.namedLevel
  }
}

/// The lines that are worth classifying, in the order of the log.
extension Activity {
  private static let maxSuspects = 32
  private static let maxReady = 16

  /// The first failures of the highest levels, the newest failures, and the last other records.
  package var suspects: [CandidateLine] {
    let failures = lines.kinds(of: [.failure, .request]).sorted { $0.end > $1.end }
    let gravest = failures.indices.sorted { left, right in
      let (one, other) = (failures[left].first, failures[right].first)
      return (other.level, one.place.record) < (one.level, other.place.record)
    }
    let chosen = (gravest.prefix(Self.maxSuspects) + failures.indices.prefix(Self.maxSuspects))
    let kinds = chosen.distinct().map { CandidateLine(failures[$0], of: lines) }
    return (kinds + lines.tail.map(CandidateLine.init)).sorted { $0.first < $1.first }
  }

  /// The newest kinds that may say that the program starts or serves.
  package var readyLines: [CandidateLine] {
    let newest = [LineKinds.Sort.ready, .start].flatMap { sort in
      lines.kinds(of: [sort]).sorted { $0.end > $1.end }.prefix(Self.maxReady)
    }
    return newest.map { CandidateLine($0, of: lines) }.sorted { $0.first < $1.first }
  }
}
