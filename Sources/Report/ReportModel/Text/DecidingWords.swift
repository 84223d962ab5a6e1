package import Findings

/// Shortens a log line to the clauses that name the failure.
package enum DecidingWords {
  /// Stems of words that give a reason, as in `connection refused`.
  private static let reasonStems = [
    "refus", "denied", "invalid", "unknown", "missing", "timed", "timeout", "exceed",
    "unreachable", "incompatible", "corrupt", "reject", "unsupported", "required", "wrong",
    "mismatch",
  ]
  private static let negations: Set<String> = ["no", "not", "too"]
  /// Stems of generic failure words.
  private static let failureStems = [
    "fail", "cannot", "unable", "fatal", "panic", "unexpected", "error", "exception",
  ]

  /// What stands before the message in an error of a client library.
  private static let answerOpenings = ["[{'message'", #"[{"message""#, " failed with message"]

  /// Words up to a colon, a comma or a field, with what they contribute to the reason.
  private struct Clause {
    var words: [String] = []
    var hits: Set<Hit> = []
    var width: Int { words.reduce(0) { $0 + DisplayWidth.of($1) + 1 } }
  }

  private struct Hit: Hashable {
    let word: String
    let weight: Int
  }

  /// Returns the line without its leading time, or its best part where that is wider than `width`.
  ///
  /// - Parameters:
  ///   - line: A log line; of a JSON record the message and fields are taken.
  ///   - keywords: Words of the titles of the cause and the finding.
  ///   - objects: The names, paths and addresses that the fault is about.
  ///   - width: The maximum of cells, the `…` at either end included.
  /// - Returns: Sanitized text with single blanks.
  package static func of(_ line: String, keywords: [String], objects: [String] = [], width: Int)
    -> String
  {
    let all = SanitizedText.line(LogExcerpt.flattened(LogExcerpt.of(line))).split(separator: " ")
    let message = all.drop(while: isTime)
    let words = message.isEmpty ? all[...] : message
    let whole = words.joined(separator: " ")
    guard DisplayWidth.of(whole) > width else { return withoutEnvelope(whole) }
    if let answer = serverAnswer(in: whole) {
      let text = of(answer, keywords: keywords, objects: objects, width: width - 1)
      return text.first == "…" ? text : "…" + text
    }
    let keywords =
      ((failureStems + keywords).map { Hit(word: $0.lowercased(), weight: 1) }
      + objects.map { Hit(word: $0.lowercased(), weight: 3) }).filter { $0.word.count > 1 }
    let clauses = Self.clauses(words.map(shortened), keywords, maxWidth: width / 2)
    var kept = bestRange(of: clauses, width: width - 1)
    // Text after the last clause with a hit is detail: `DETAIL:  Connection matched file …`.
    if let last = kept.last(where: { !clauses[$0].hits.isEmpty }) {
      let isLabelNext = clauses[(last + 1)...].first?.words.first.map(isLabel) ?? false
      kept = kept.lowerBound..<min(kept.upperBound, last + (isLabelNext ? 1 : 2))
    }
    let text = clauses[kept].flatMap(\.words).joined(separator: " ")
    let (before, after) = (kept.lowerBound > 0, kept.upperBound < clauses.count)
    return Wrapping.cut(
      (before && text.first != "…" ? "…" : "") + text + (after && text.last != "…" ? "…" : ""),
      width: width)
  }

  /// Whether a message has a word such as `failed` or `refused`.
  package static func hasFailureWord(_ message: String) -> Bool {
    (failureStems + reasonStems + ["could not"]).contains(where: message.lowercased().contains)
  }

  /// Returns the start of an error; wrapped errors end with their reason, so they keep that too.
  package static func of(_ error: LoggedError, width: Int) -> String {
    var text = SanitizedText.line(LogExcerpt.flattened(error.text))
    // Ruby repeats the type of an exception after its message.
    if let type = error.type, text.hasPrefix(type), text.hasSuffix(" (\(type))") {
      text.removeLast(type.count + 3)
    }
    guard DisplayWidth.of(text) > width else { return withoutEnvelope(text) }
    if let warning = pythonWarning(in: text) { return Wrapping.cutAfterWord(warning, width: width) }
    if let answer = serverAnswer(in: text) {
      let type = Wrapping.cut(String(text.prefix { $0 != ":" }), width: width / 2) + ": … "
      return type
        + of(answer, keywords: [], width: width - DisplayWidth.of(type)).trimmingPrefix("…")
    }
    let joint =
      text.ranges(of: " … ").last
      ?? (text.last?.isLetter == true ? text.ranges(of: ": ").last : nil)
    let reason = joint.map { " " + text[$0.upperBound...] } ?? ""
    let end = 4 * DisplayWidth.of(reason) <= 3 * width ? reason : ""
    return Wrapping.cutAfterWord(text, width: width - DisplayWidth.of(end)) + end
  }

  /// The message of `/lib/x.py:64: UserWarning: …`, whose path alone would fill a row.
  private static func pythonWarning(in text: String) -> String? {
    let words = text.split(separator: " ", maxSplits: 2)
    guard words.count == 3, words[0].contains(".py:"), words[1].hasSuffix("Warning:") else {
      return nil
    }
    return "\(words[1]) \(words[2])"
  }

  /// Replaces the JSON in `422: {"error":[{"message":"…"}]}` by its message, if it has only one.
  private static func withoutEnvelope(_ text: String) -> String {
    let (opening, closing) = (#"{"error":[{"message":""#, #""}]}"#)
    guard let start = text.firstRange(of: opening), text[start.upperBound...].hasSuffix(closing)
    else { return text }
    let message = text[start.upperBound...].dropLast(closing.count)
    return message.contains(#""message""#) ? text : "\(text[..<start.lowerBound])… \(message)"
  }

  /// The message of a server that a client's error passes on, behind words that say nothing.
  private static func serverAnswer(in text: String) -> String? {
    let ends = answerOpenings.compactMap { text.ranges(of: $0).last?.upperBound }
    guard let start = ends.max() else { return nil }
    let rest: Substring = text[start...].drop { ": '\"".contains($0) }
    let closings = ["'}]", "\"}]"].compactMap { rest.firstRange(of: $0)?.lowerBound }
    let answer: Substring = rest[..<(closings.min() ?? rest.endIndex)]
    return answer.contains(" ") ? String(answer) : nil
  }

  /// The consecutive clauses that fit and have the most weight; of equal ones, the first.
  private static func bestRange(of clauses: [Clause], width: Int) -> Range<Int> {
    let ranges = clauses.indices.map { start in
      var used = 0
      let fitting = clauses[start...].prefix { clause in
        used += clause.width
        return used <= width
      }
      return start..<(start + max(1, fitting.count))
    }
    let weights = ranges.map { Set(clauses[$0].flatMap(\.hits)).reduce(0) { $0 + $1.weight } }
    return weights.firstIndex(of: weights.max() ?? 0).map { ranges[$0] } ?? 0..<0
  }

  private static func clauses(_ words: [String], _ keywords: [Hit], maxWidth: Int) -> [Clause] {
    var clauses: [Clause] = []
    for word in words {
      let hasEnded = clauses.last?.words.last?.last.map(":,;.".contains) ?? true
      let isFull = (clauses.last?.width ?? 0) + DisplayWidth.of(word) > maxWidth
      if hasEnded || isFull || isLabel(word) { clauses.append(Clause()) }
      clauses[clauses.count - 1].words.append(word)
      clauses[clauses.count - 1].hits.formUnion(hits(in: word.lowercased(), keywords))
    }
    // Wrapped errors end with their reason: `index failed: dial tcp: connect: connection refused`.
    if clauses.count > 1, clauses[clauses.count - 2].words.last?.last == ":",
      let word = words.last, word.last?.isLetter == true, !word.contains("=")
    {
      clauses[clauses.count - 1].hits.insert(Hit(word: "", weight: 4))
    }
    return clauses
  }

  /// Whether a word begins a field or a further part of the record: `path=/data`, `DETAIL:`.
  private static func isLabel(_ word: String) -> Bool {
    let name = word.prefix { $0.isLetter || $0 == "_" }
    let next = word.dropFirst(name.count).first
    return name.count > 1 && (next == "=" || next == ":" && name.allSatisfy(\.isUppercase))
  }

  /// Leaves out the middle of a very long word, such as a path.
  private static func shortened(_ word: Substring) -> String {
    word.count > 80 ? "\(word.prefix(38))…\(word.suffix(32))" : String(word)
  }

  private static func hits(in word: String, _ keywords: [Hit]) -> [Hit] {
    let bare = String(word.drop { !$0.isLetter })
    let reasons = reasonStems.filter(bare.hasPrefix) + (negations.contains(bare) ? [bare] : [])
    return reasons.map { Hit(word: $0, weight: 3) } + keywords.filter { word.contains($0.word) }
  }

  /// Whether a word is a date, a time of day or a time zone, as in `2026-01-01 10:00:00.000 UTC`.
  private static func isTime(_ word: Substring) -> Bool {
    if word == "UTC" { return true }
    let word = word.trimmingPrefix("time=").trimmingPrefix("ts=")
    guard word.allSatisfy({ $0.isNumber || "-/:.,+TZ[]\"".contains($0) }) else { return false }
    let isOffset = word.first == "+" && word.count >= 5
    return isOffset || word.count { $0 == ":" } >= 2 || word.count { "-/".contains($0) } == 2
  }
}
