import Findings
import Health
import Interpretation
import Matching
import Redaction
import Rules

/// Classifies the lines of one container by the rules without an id.
struct LineClassifier {
  let library: RuleLibrary
  /// The products that the container runs.
  let products: Set<String>
  /// The images of the service, whose tags give the versions of the products.
  var images: [String] = []

  /// A class is clear if it has this many times the weight of the next.
  private static let minClearRatio = 1.3

  /// Classifies each line of a record.
  func lines(of candidate: CandidateLine) -> [ClassifiedLine] {
    // The fields of a printed object that reports no error say nothing one by one.
    if candidate.messageText.hasPrefix("{\n"), candidate.level < .warning { return [] }
    let lines = candidate.messageText.split(separator: "\n", omittingEmptySubsequences: false)
      .enumerated()
      .filter { $0.offset < 200 && $0.element.contains { !$0.isWhitespace } }
    guard !lines.isEmpty else {
      return [classify(Substring(candidate.written), offset: 0, of: candidate)]
    }
    var result = lines.map { classify($0.element, offset: $0.offset, of: candidate) }
    Self.nameFields(in: &result)
    return ErrorChain.promotingReason(
      in: result[0].isHarmless ? result.filter { !Self.isDetail($0.messageText[...]) } : result)
  }

  /// Quotes each complaint of Pydantic together with the line above it, which names the field.
  private static func nameFields(in record: inout [ClassifiedLine]) {
    for index in record.indices.dropFirst() where isPydanticLine(record[index].messageText) {
      let field = record[index - 1]
      guard !field.messageText.contains(" ") else { continue }
      record[index].objects.insert(field.messageText, at: 0)
      record[index].evidence = Evidence(
        source: field.evidence.source, line: field.evidence.line, time: field.evidence.time,
        text: field.messageText + record[index].evidence.text, errorKey: field.evidence.errorKey)
    }
    // The first complaint is the one that gets quoted, so it names the fields of the others too.
    let complaints = record.indices.filter { index in isPydanticLine(record[index].messageText) }
    guard let first = complaints.first else { return }
    let fields = complaints.filter { index in
      record[index].failureClass == record[first].failureClass
    }.flatMap { index in record[index].objects.prefix(1) }
    record[first].objects = distinct(fields + record[first].objects)
  }

  private static func isPydanticLine(_ line: String) -> Bool {
    line.contains(" [type=") || line.contains(" (type=")
  }

  /// Whether PostgreSQL added a line to the one before: `DETAIL:  Connection matched`.
  private static func isDetail(_ line: Substring) -> Bool {
    line.hasPrefix("DETAIL:") || line.hasPrefix("HINT:")
  }

  /// Adds details and objects from the rest of its record to the chosen line.
  private func completed(_ line: ClassifiedLine) -> ClassifiedLine {
    var result = line
    let candidate = line.candidate
    let details = candidate.messageText.split(separator: "\n").filter(Self.isDetail)
    if !details.isEmpty {
      if result.quality < .knownMessage,
        let known = details.lazy.map({ classify($0, offset: 0, of: candidate) })
          .first(where: { $0.quality >= .knownMessage })
      {
        (result.failureClass, result.quality) = (known.failureClass, known.quality)
        result.isClear = known.isClear
        result.advice = known.advice
      }
      result.evidence = Evidence(
        source: result.evidence.source, line: result.evidence.line, time: result.evidence.time,
        text: ([result.evidence.text] + details.map(String.init)).joined(separator: " "),
        errorKey: candidate.errorKey)
    }
    // A missing table is everyday for a database, and a fault in the client that raises it.
    let isRaisedByClient = line.knownClass == .databaseNotPrepared && line.isException
    let isEveryday = candidate.isHarmless && !isRaisedByClient
    if isEveryday || result.failureClass?.isAboutClient == true && candidate.isSteady {
      result.isClear = false
    }
    if result.objects.isEmpty {
      result.objects =
        candidate.messageText.split(separator: "\n").lazy.map { NamedObjects.all(in: String($0)) }
        .first { !$0.isEmpty } ?? []
    }
    return result
  }

  private func classify(_ text: Substring, offset: Int, of candidate: CandidateLine)
    -> ClassifiedLine
  {
    let form = LineForm(text)
    let line = String(text)
    let matches = LineMatches(in: line, library: library, products: products, images: images)
    let names = NamedObjects.all(in: line)
    let named = offset == 0 || matches.mark == .failure ? candidate.namedLevel : nil
    let level = named ?? candidate.recordLevel
    let isPlain = matches.mark != .failure && matches.knownLetters == 0 && level < .warning
    let features = LineFeatures(
      level: level, hasFailureKeyword: matches.mark == .failure,
      classWeight: matches.classes.first?.weight ?? 0,
      knownLetters: matches.knownLetters, hasNames: !names.isEmpty, isPointer: matches.isPointer,
      isQuiet: candidate.recordLevel == .quiet, isKnownHarmless: candidate.isHarmless,
      isPlain: isPlain,
      givesReason: line.dropFirst(10).contains(": "), endsWithColon: form.endsWithColon)

    let statesError = form.isException || (offset == 0 && candidate.recordLevel >= .error)
    let isHarmless = matches.isHarmless && (matches.isHarmlessMessage || !statesError)
    let (top, next) = (matches.classes.first, matches.classes.dropFirst().first)
    return ClassifiedLine(
      evidence: Evidence(
        source: candidate.source, line: candidate.lineNumber(at: offset), time: candidate.time,
        text: Self.shortened(offset == 0 ? candidate.written : line, around: matches.focus),
        errorKey: candidate.errorKey),
      messageText: line, candidate: candidate, offset: offset, score: features.score,
      failureClass: top?.failureClass, quality: top?.quality ?? .none,
      weights: matches.classes.map { ($0.failureClass, $0.weight) },
      isClear: top.map { $0.weight >= Self.minClearRatio * (next?.weight ?? 0) } ?? false,
      knownError: matches.knownError, advice: matches.advice,
      objects: Self.distinct(matches.objects + names),
      isHarmless: isHarmless, recordLevel: candidate.recordLevel,
      reportsFailure: !isPlain || matches.mark == nil, isPlain: isPlain, statedLevel: level,
      isSummary: matches.isSummary, isGivenUp: matches.isGivenUp, isFrame: form.isFrame,
      endsWithColon: form.endsWithColon)
  }

  /// Shortens a long line to the part around its match, else to its start and its end, where the
  /// innermost reason is.
  private static func shortened(_ text: String, around focus: String) -> String {
    guard text.count > Evidence.maxTextLength else { return text }
    if let message = text.beforeInlineStack, focus.isEmpty || message.contains(focus) {
      return shortened(SecretCut.text(message) + "…", around: focus)
    }
    if !focus.isEmpty, let index = text.firstRange(of: focus)?.lowerBound {
      // Drop more of the start if the end, with the reason, then fits.
      let room = Evidence.maxTextLength - 4 - text[index...].count
      let before = text[..<index].suffix(room >= 0 ? room : Evidence.maxTextLength / 4)
      let rest = text[index...].prefix(Evidence.maxTextLength - before.count - 4)
      return (before.startIndex == text.startIndex ? "" : "…")
        + SecretCut.text(text[before.startIndex..<rest.endIndex])
        + (rest.endIndex == text.endIndex ? "" : "…")
    }
    let front = Evidence.maxTextLength / 3
    return SecretCut.text(text.prefix(front)) + " … "
      + SecretCut.text(text.suffix(Evidence.maxTextLength - front - 4))
  }

  /// The chosen line with its final class, from its matches and its objects.
  func classified(_ chosen: ClassifiedLine) -> ClassifiedLine {
    var line = completed(chosen)
    // A message with advice is recognised even where the reason at its end is unknown.
    let isAdvised = line.advice.map { $0.isHint || $0.rule.failureClass == line.failureClass }
    let isRecognised = line.quality == .hint ? isAdvised == true : !line.isPlain
    guard line.reportsFailure, isRecognised else {
      (line.failureClass, line.quality) = (nil, .none)
      return line
    }
    if line.failureClass == .fileMissing, line.objects.contains(where: Self.isDevice) {
      line.failureClass = .deviceMissing
    }
    return line
  }

  /// Whether a path is a device that must be passed to a container: `/dev/ttyUSB0`, but not
  /// `/dev/shm/x`.
  private static func isDevice(_ object: String) -> Bool {
    object.hasPrefix("/dev/")
      && !["/dev/std", "/dev/null", "/dev/shm", "/dev/fd"].contains(where: object.hasPrefix)
  }

  private static func distinct(_ names: [String]) -> [String] {
    var result: [String] = []
    for name in names where NamedObjects.isObject(name) && !result.contains(name) {
      result.append(name)
    }
    return Array(result.prefix(NamedObjects.maxCount))
  }
}
