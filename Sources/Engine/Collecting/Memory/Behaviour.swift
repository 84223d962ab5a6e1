import Basics
import Failures
import Findings

/// One of the last lines of a container's log.
struct TailLine {
  let time: Timestamp
  let kind: UInt64
  /// The status of a request.
  let status: Int?
  private let bytes: ArraySlice<UInt8>

  private static let maxLines = 1000
  private static let maxBytes = 256 << 10
  private static let calendarWords: Set<ArraySlice<UInt8>> = Set(
    "Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec AM PM"
      .split(separator: " ").map { ArraySlice($0.utf8) })
  private static let complaints: Set<Substring> = Set(
    """
    error err fail failed failure fatal severe warn warning wrn cannot unable denied refused reject \
    rejected invalid unknown unrecognized unauthorized forbidden incorrect missing undefined \
    unsupported exception ignored ignoring
    """.split(separator: " "))
  private static let phrases = [
    "not found", "no such", "could not", "n't ", "does not", "not authori", "not allowed",
    "not permitted", "mismatch",
  ]

  var text: String { String(decoding: bytes, as: UTF8.self) }
  var isSuccess: Bool { status.map { $0 < 400 } ?? false }

  /// A hash of its request's path with its ids, which `kind` leaves out; nil for a path without one.
  var exactPath: UInt64? {
    guard status != nil, let path = bytes.withUnsafeBytes(LineKind.path),
      path.contains(where: \.isDigit)
    else { return nil }
    return path.reduce(FNV.offsetBasis) { FNV.combine($0, UInt64($1)) }
  }

  /// Whether its words report trouble; a debug line, or a counter such as `failed=0`, does not.
  var isComplaint: Bool {
    guard status == nil else { return false }
    let text = self.text.lowercased()
    let words = text.split { !$0.isLetter && !$0.isNumber && !"_-/".contains($0) }
    let level = words.first { $0 == "debug" || $0 == "dbg" || Self.complaints.contains($0) }
    guard level.map(Self.complaints.contains) ?? true else { return false }
    return Self.phrases.contains { text.contains($0) }
      || words.indices.contains { index in
        Self.complaints.contains(words[index]) && (index == 0 || words[index - 1] != "0")
          && !["0", "false", "null", "nil", "none", "log"].contains(
            words.dropFirst(index + 1).first ?? "")
      }
  }

  /// The end of a log in which each line begins with the engine's time.
  static func all(in log: [UInt8]) -> [TailLine] {
    log.suffix(maxBytes).split(separator: 0x0A).suffix(maxLines).compactMap { line in
      let stamp = line.prefix(40).prefix { $0 != 0x20 }
      guard let time = Timestamp(rfc3339: String(decoding: stamp, as: UTF8.self)) else {
        return nil
      }
      let bytes = line.dropFirst(stamp.count + 1).prefix(2000)
      var kind = bytes.withUnsafeBytes(LineKind.init)
      if kind.status == nil {
        // The date would make a new kind each day, and so would the names late in a long line.
        let words = bytes.prefix(240).split { !$0.isLetter && !$0.isDigit }
          .filter { $0.allSatisfy(\.isLetter) && !calendarWords.contains($0) }
        kind = Array(words.prefix(12).joined(separator: [0x20])).withUnsafeBytes(LineKind.init)
      }
      return TailLine(time: time, kind: kind.id, status: kind.status, bytes: bytes)
    }
  }
}

/// The kinds of lines and answers of a working service, as hashes; it holds no text of a log.
struct Behaviour: Codable, Equatable, Sendable {
  /// Each list has the newest first.
  private(set) var lines: [UInt64] = []
  private(set) var served: [UInt64] = []
  private(set) var refused: [UInt64] = []
  /// The paths with an id that it has served; nil in a state of an earlier release.
  private(set) var servedPaths: [UInt64]?
  /// The ordinary lines that recur after the start; nil in a state of an earlier release.
  private(set) var work: [UInt64]?
  /// The seconds between two lines of work that it logs by the clock; nil without such work.
  private(set) var period: Double?

  private static let maxKinds = 400
  private static let periods = 0.5...60.0
  private static let minBeats = 8
  /// Lines in the first seconds of a run show that it starts, and not that it works.
  static let startSeconds: Double = 10

  init(_ log: [TailLine], now: Timestamp) {
    func kinds(_ isWanted: (TailLine) -> Bool) -> [UInt64] {
      Array(log.reversed().filter(isWanted).map(\.kind).distinct().prefix(Self.maxKinds))
    }
    lines = kinds { $0.status == nil }
    served = kinds(\.isSuccess)
    servedPaths = Array(
      log.reversed().filter(\.isSuccess).compactMap(\.exactPath).distinct().prefix(Self.maxKinds))
    refused = kinds { $0.status != nil && !$0.isSuccess }
    let counts = Dictionary(log.map { ($0.kind, 1) }, uniquingKeysWith: +)
    let late = log.reversed().filter { $0.time.seconds(since: log[0].time) > Self.startSeconds }
    work = late.distinct(by: \.kind).prefix(Self.maxKinds)
      .filter { $0.status == nil && counts[$0.kind] != 1 && !$0.isComplaint }.map(\.kind)
    period = Dictionary(grouping: log.filter { $0.status == nil }, by: \.kind).values
      .compactMap { Self.period(of: $0, now: now) }.min()
  }

  private static func period(of lines: [TailLine], now: Timestamp) -> Double? {
    let gaps = zip(lines.dropFirst(), lines).map { $0.time.seconds(since: $1.time) }.sorted()
    guard gaps.count >= minBeats, let last = lines.last else { return nil }
    let usual = gaps[gaps.count / 2]
    let isEven = gaps.count { abs($0 - usual) <= usual / 10 } * 4 >= gaps.count * 3
    return isEven && periods.contains(usual) && now.seconds(since: last.time) <= 2 * usual + 10
      && !last.isComplaint ? usual : nil
  }

  mutating func add(_ earlier: Behaviour) {
    work = Array(((work ?? []) + (earlier.work ?? [])).distinct().prefix(Self.maxKinds))
    servedPaths = Array(
      ((servedPaths ?? []) + (earlier.servedPaths ?? [])).distinct().prefix(Self.maxKinds))
    for list in [\Behaviour.lines, \.served, \.refused] {
      self[keyPath: list] = Array(
        (self[keyPath: list] + earlier[keyPath: list]).distinct().prefix(Self.maxKinds))
    }
  }

  /// Whether a log shows work of this kind: a served request, or else a known line that recurs.
  func isShown(by log: [TailLine], since start: Timestamp) -> Bool {
    let run = log.filter { $0.time >= start }
    guard served.isEmpty else { return run.contains(where: \.isSuccess) }
    let known = Set(lines)
    return Dictionary(grouping: run, by: \.kind).values.contains { same in
      guard let first = same.first, let last = same.last else { return false }
      return known.contains(last.kind) && last.time.seconds(since: first.time) >= 2
        && last.time.seconds(since: start) > Self.startSeconds && !last.isComplaint
    }
  }
}
