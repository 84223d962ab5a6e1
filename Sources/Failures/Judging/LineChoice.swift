import Findings

/// Chooses the line that says best what went wrong, of all that one service said.
///
/// A line's score adds up what its words show (`LineFeatures`) and where it stands.
struct LineChoice {
  /// The number of the service's last record, and of the last one that shows it to serve.
  let records: Int
  let ready: Int
  let hasEnded: Bool

  private enum Weight {
    /// Of errors in a row the first is the reason, and the others say what failed with it.
    static let firstOfRow = 0.87
    /// `Cannot create the folder:` leads to it.
    static let ledTo = 0.55
    static let lastWords = 0.63
    static let lastWordsBeforeEnd = 0.46
    static let beforeReady = -0.62
    static let behindReady = 0.28
  }

  /// So many records apart, errors stand in a row.
  private static let row = 4
  /// So many records are the last words.
  static let last = 3

  /// So much less a line may score, and so many are shown.
  private static let nearness = 2.0
  private static let maxNear = 2

  /// Of ranked lines those that may be the reason as well as the first one.
  static func near(_ ranked: [ClassifiedLine], first: ClassifiedLine? = nil) -> [ClassifiedLine] {
    guard let best = ranked.first else { return [] }
    var shown = [best] + [first].compactMap { $0 }
    for line in ranked.dropFirst() {
      guard line.score > best.score - nearness, shown.count <= maxNear
      else { break }
      if !line.isPlain, !shown.contains(where: { says($0, theSameAs: line) }) { shown.append(line) }
    }
    return Array(shown.dropFirst())
  }

  /// The failure just before a line that names what both are about, such as a host or a path.
  static func naming(before line: ClassifiedLine, in ranked: [ClassifiedLine]) -> ClassifiedLine? {
    ranked.first { other in
      (1...row).contains(line.first - other.first) && !other.isPlain && other.recordLevel != .quiet
        && !other.objects.isEmpty
    }
  }

  /// Whether two lines begin with the same words, whatever numbers stand between them.
  private static func says(_ one: ClassifiedLine, theSameAs other: ClassifiedLine) -> Bool {
    func words(_ line: ClassifiedLine) -> String {
      String(line.messageText.filter(\.isLetter).prefix(30))
    }
    return words(one) == words(other)
  }

  /// The lines with their whole scores, the best first; of equals the first.
  func ranked(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    let lines = withLastNoise(lines)
    let loud = Set(
      lines.filter { $0.isError && $0.offset == 0 && !$0.isHarmless && !$0.isAside }.map(\.first))
    var leading: [Int: [Int]] = [:]
    for line in lines where line.leadsOn { leading[line.first, default: []].append(line.offset) }
    // Places in the code tell nothing where anything else is said.
    let isTelling = lines.contains { !$0.isHarmless && !$0.isFrame }
    return lines.filter { !$0.isHarmless && !($0.isFrame && isTelling) }.map { line in
      var line = line
      if line.isError, !(line.first - Self.row..<line.first).contains(where: loud.contains) {
        line.score += Weight.firstOfRow
      }
      let isLed =
        leading[line.first]?.contains { (1...2).contains(line.offset - $0) } ?? false
        || line.offset == 0 && leading[line.first - 1] != nil
      if isLed { line.score += Weight.ledTo }
      if records - line.last < Self.last {
        line.score += Weight.lastWords + (hasEnded ? Weight.lastWordsBeforeEnd : 0)
      }
      if ready > 0, line.last != ready {
        line.score += line.last < ready ? Weight.beforeReady : Weight.behindReady
      }
      return line
    }.sorted {
      ($1.score, $0.first, $0.offset) < ($0.score, $1.first, $1.offset)
    }
  }

  /// An error that well programs write too counts where it is the last word of one that never served,
  /// and nothing else speaks of a failure.
  private func withLastNoise(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    guard ready == 0, lines.allSatisfy({ $0.isHarmless || $0.isPlain }) else { return lines }
    return lines.map { line in
      var line = line
      if line.isHarmless, line.isFatal, line.last == records {
        (line.isHarmless, line.isClear) = (false, false)
      }
      return line
    }
  }

  /// Lines that score less say nothing that is worth showing.
  static let minScore = 2.0
}

/// What the words of one line show, each with its weight.
///
/// The weights were fitted to public reports of broken containers; the module's page says how.
struct LineFeatures {
  var level: Double
  /// Whether any word may speak of a failure.
  var hasMark: Bool
  /// How much speaks for its class, and the letters of the longest known message.
  var classWeight: Double
  var known: Int
  var hasNames: Bool
  var isPointer: Bool
  /// Whether the program itself says that it is nothing, or a signature knows it as that.
  var isQuiet: Bool
  var isKnownNoTrouble: Bool
  /// Whether nothing but single words may speak of a failure.
  var isPlain: Bool
  /// Whether it gives a reason behind a colon.
  var givesReason: Bool
  var form: LineForm

  /// So many letters make a message known for sure.
  static let longMessage = 18

  var score: Double {
    var score = level >= 5 ? 0.32 : level >= 3 ? 0.13 : 0
    if hasMark { score += 0.86 }
    score += 1.12 * min(3, classWeight / 10) + 0.32 * min(4, Double(known) / 10)
    if known >= Self.longMessage { score -= 0.77 }
    if hasNames { score += 0.6 }
    if form.leadsOn { score -= 0.55 }
    if isPointer { score -= 0.33 }
    if isQuiet { score -= 0.46 }
    if isKnownNoTrouble { score -= 0.32 }
    if isPlain { score -= 1.02 }
    if givesReason { score += 0.62 }
    return score
  }
}
