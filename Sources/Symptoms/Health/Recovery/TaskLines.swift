import Findings

/// The ordinary lines of a log that may report work without a name.
///
/// Work repeats, as `uploaded dump-7.gz` does. The lines of a start or a shutdown all differ.
struct TaskLines: Sendable {
  /// The lines that begin with the same words.
  struct Series: Sendable {
    let subject: Set<String>
    private(set) var last = Moment(record: 0)
    private var bursts: [Burst] = []
    private var knownRecords: Set<Int> = []

    fileprivate init(_ text: String) { subject = TaskLines.subject(of: text) }

    fileprivate mutating func add(_ burst: Burst) {
      bursts.append(burst)
      add(burst.first)
      add(burst.last)
    }

    fileprivate mutating func add(_ place: Occurrence) {
      knownRecords.insert(place.record)
      if place.record > last.record { last = Moment(place) }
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
  }

  /// The latest first.
  let series: [Series]

  /// `Connected` and `connection` have the same stem, and shorter words say too little.
  private static let stemLength = 6

  init(_ activity: Activity) {
    var byOpening: [String: Series] = [:]
    for kind in activity.kinds where kind.role != .debug {
      guard !kind.role.isTrouble || kind.first.level == .quiet else { continue }
      let text = kind.text
      guard let opening = Self.opening(of: text) else { continue }
      for burst in kind.bursts.kept { byOpening[opening, default: Series(text)].add(burst) }
    }
    // A log of free text has more kinds than an activity keeps.
    let requests = Set(activity.lastRequests.all.map(\.record))
    for sample in activity.lines.tail where !requests.contains(sample.place.record) {
      let text = sample.excerpt.words.message
      guard let opening = Self.opening(of: text) else { continue }
      byOpening[opening, default: Series(text)].add(sample.place)
    }
    series = byOpening.values.sorted { left, right in left.last.record > right.last.record }
  }

  /// The stems of the long words of a message.
  static func subject(of text: String) -> Set<String> {
    let longWords = WorkSign.words(in: text).filter { word in word.utf8.count >= stemLength }
    return Set(longWords.map { word in String(word.prefix(stemLength)) })
  }

  /// The first two words without a digit; nil for a line that cannot report work.
  private static func opening(of text: String) -> String? {
    let isFrame = text.first?.isWhitespace != false || text.hasPrefix("at ")
    guard !isFrame, !WorkSign.idle.isIn(text) else { return nil }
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
