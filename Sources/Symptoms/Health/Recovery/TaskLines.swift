import Basics
import Findings

/// The ordinary lines of a log that may report work without a name.
///
/// Work repeats, as `uploaded dump-7.gz` does. The lines of a start or a shutdown all differ.
struct TaskLines: Sendable {
  /// The lines that begin with the same words.
  struct Series: Sendable {
    /// The hash of those words.
    let id: UInt64
    let subject: Set<String>
    let isGauge: Bool
    let reportsResult: Bool
    private let text: String
    private(set) var last = Moment(record: 0)
    private var bursts: [Burst] = []
    /// The longest time between two of them, in seconds.
    fileprivate var longestPause = 0.0
    /// The bursts of all errors, warnings and retries of the log.
    fileprivate var complaints: [Burst] = []
    private var knownRecords: Set<Int> = []

    fileprivate init(_ text: String, opening: String) {
      id = FNV.hash(opening.utf8)
      self.text = text
      subject = TaskLines.subject(of: text)
      isGauge = WorkSign.gauge.isIn(text)
      reportsResult = WorkSign.result.isIn(text)
    }

    fileprivate mutating func add(_ burst: Burst) {
      bursts.append(burst)
      add(burst.first)
      add(burst.last)
    }

    fileprivate mutating func add(_ place: Occurrence) {
      knownRecords.insert(place.record)
      if place.record > last.record { last = Moment(place) }
    }

    /// Whether the lines report a result of what some messages name, and of nothing else.
    func reportsResult(of messages: [String]) -> Bool {
      guard reportsResult, !subject.isDisjoint(with: messages.flatMap(TaskLines.subject)) else {
        return false
      }
      let words = TaskLines.tellingWords(in: text)
      // What follows the result is mostly its details, unless the line begins with the result.
      let beforeResult = words.prefix { word in !WorkSign.result.isIn(word) }
      let name =
        beforeResult.isEmpty
        ? words.filter { word in !WorkSign.result.isIn(word) } : Array(beforeResult)
      let known = Set(messages.flatMap(TaskLines.tellingWords).map(TaskLines.stem))
      return !name.isEmpty && known.isSuperset(of: name.map(TaskLines.stem))
    }

    /// The number of lines after a record; those within a burst count as evenly spread.
    func count(after record: Int) -> Int {
      guard last.record > record else { return 0 }
      var estimate = 0.0
      for burst in bursts where burst.last.record > record {
        let length = max(1, burst.last.record - burst.first.record + 1)
        let share = Double(burst.last.record - record) / Double(length)
        estimate += Double(burst.count) * min(1, share)
      }
      return max(Int(estimate), knownRecords.count { known in known > record })
    }

    /// The number of lines between the first and the last of some errors.
    ///
    /// A short pause ends no burst, so an even spread alone would put lines where none were.
    func count(during errors: Burst) -> Int {
      if let seconds = errors.seconds, longestPause > seconds { return 0 }
      let reach = HealthPolicy.minRepeats
      let ofSameFault = complaints.filter { burst in
        burst.first.record >= errors.first.record - reach
          && burst.last.record <= errors.last.record + reach
      }
      let taken = max(errors.count, ofSameFault.map(\.count).reduce(0, +))
      let room = errors.last.record - errors.first.record + 1 - taken
      return max(0, min(room, count(after: errors.first.record) - count(after: errors.last.record)))
    }

    /// The rate of some errors, if these lines are the successes of the same work.
    func rate(of errors: Burst) -> FailureRate {
      FailureRate(failures: errors.count, successes: count(during: errors))
    }

    /// Whether the lines went on while a series of errors lasted.
    func ran(beside errors: Burst) -> Bool {
      errors.count >= HealthPolicy.minRepeats && count(during: errors) >= HealthPolicy.minRepeats
    }

    /// Whether the lines have stopped, and errors have gone on for much longer than they ever paused.
    var isReplacedByErrors: Bool {
      let usualPause = max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * longestPause)
      return longestPause > 0
        && complaints.contains { errors in
          Moment(errors.last).seconds(since: last) ?? 0 > usualPause
        }
    }

    /// Whether the lines came before some errors, and so often that they were missed meanwhile.
    func paused(during errors: Burst) -> Bool {
      guard let before = bursts.last(where: { burst in burst.first.record < errors.first.record }),
        before.count >= HealthPolicy.minRepeats
      else { return false }
      guard let seconds = before.seconds, let pause = errors.seconds else { return true }
      return pause >= HealthPolicy.quietGaps * seconds / Double(before.count)
    }
  }

  /// The latest first.
  let series: [Series]

  /// `Connected` and `connection` have the same stem, and shorter words say too little.
  private static let stemLength = 6

  init(_ activity: Activity) {
    var byOpening: [String: Series] = [:]
    var complaints: [Burst] = []
    for kind in activity.kinds where kind.role != .debug {
      let isComplaint = kind.role.isTrouble && kind.first.level != .quiet
      guard !isComplaint, let opening = Self.opening(of: kind.text) else {
        complaints += kind.bursts.kept
        continue
      }
      var lines = byOpening[opening] ?? Series(kind.text, opening: opening)
      for burst in kind.bursts.kept { lines.add(burst) }
      lines.longestPause = max(lines.longestPause, Double(kind.gaps?.upperBound ?? 0) / 1e9)
      byOpening[opening] = lines
    }
    for opening in byOpening.keys { byOpening[opening]?.complaints = complaints }
    // A log of free text has more kinds than an activity keeps.
    let requests = Set(activity.lastRequests.all.map(\.record))
    for sample in activity.lines.tail where !requests.contains(sample.place.record) {
      let text = sample.excerpt.words.message
      guard let opening = Self.opening(of: text) else { continue }
      byOpening[opening, default: Series(text, opening: opening)].add(sample.place)
    }
    series = byOpening.values.sorted { left, right in left.last.record > right.last.record }
  }

  /// The stems of the long words of a message.
  static func subject(of text: String) -> Set<String> {
    let longWords = WorkSign.words(in: text).filter { word in word.utf8.count >= stemLength }
    return Set(longWords.map(stem))
  }

  private static func stem(of word: String) -> String { String(word.prefix(stemLength)) }

  /// The words of a text that may tell one task from another, in their order and in lower case.
  private static func tellingWords(in text: String) -> [String] {
    // A number or an id differs in each run, and so do the letters that hyphens join to it.
    let tokens = text.prefix(Excerpt.maxOrdinaryLength).lowercased()
      .split { character in !character.isLetter && !character.isNumber && character != "-" }
      .filter { token in !token.contains(where: \.isNumber) }
    return tokens.flatMap { token in token.split(separator: "-") }.map(String.init).filter { word in
      word.count > 2 && !WorkSign.job.isIn(word) && !WorkSign.filler.isIn(word)
    }
  }

  /// The first two words without a digit; nil for a line that cannot report work.
  private static func opening(of text: String) -> String? {
    let isFrame = text.first?.isWhitespace != false || text.hasPrefix("at ")
    guard !isFrame, !WorkSign.idle.isIn(text) else { return nil }
    if WorkSign.undone.isIn(text), !WorkSign.result.isIn(text) { return nil }
    var opening: [Substring] = []
    for word in text.prefix(Excerpt.maxOrdinaryLength).split(separator: " ") {
      guard opening.count < 2 else { break }
      if word.contains(where: \.isLetter), !word.contains(where: \.isNumber) {
        opening.append(word)
      }
    }
    return opening.isEmpty ? nil : opening.joined(separator: " ")
  }
}
