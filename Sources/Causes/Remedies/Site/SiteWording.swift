import Basics
import BuiltInPatterns
import Diagnosis
import StackModel
import YAML

/// Rewords advice that is written for Compose, for containers that Compose has not made.
struct SiteWording {
  private static let rows: [YAMLNode] = BuiltInPatterns.table("without-compose")
  private static let replacements: [(phrase: String, instead: String)] = rows.flatMap { row in
    guard let instead = row["instead"]?.text else { return [(String, String)]() }
    return (row["says"]?.texts ?? []).map { phrase in (phrase, instead) }
  }
  private static let composeWords: Set<String> = Set(
    rows.filter { row in row["instead"] == nil }.flatMap { row in row["says"]?.texts ?? [] })

  /// Nil where Compose deploys the stack.
  init?(at site: Site) {
    guard !site.usesCompose else { return nil }
  }

  // MARK: Texts

  /// A text without what holds only for Compose; one that is about nothing else stays.
  func reworded(_ text: String) -> String {
    leavingOut(Self.speaksOfCompose, of: text) ?? text
  }

  /// A warning loses only what it says about commands of Compose, which cannot be run here.
  private func reworded(warning: String) -> String? {
    leavingOut({ part in part.contains("docker compose ") }, of: warning)
  }

  private func leavingOut(_ isUnwanted: (Substring) -> Bool, of written: String) -> String? {
    var text = Self.replacements.reduce(written) { text, row in
      text.replacing(row.phrase, with: row.instead)
    }
    guard isUnwanted(text[...]) else { return text }
    for start in text.ranges(of: " (").reversed() {
      guard let end = text[start.upperBound...].firstIndex(of: ")"),
        isUnwanted(text[start.upperBound..<end])
      else { continue }
      text.removeSubrange(start.lowerBound...end)
    }
    let period = text.hasSuffix(".") ? "." : ""
    let sentences = text.dropLast(period.count).split(separator: ". ").compactMap { sentence in
      // A later clause may depend on the first one.
      let clauses = sentence.split(separator: "; ").prefix { clause in !isUnwanted(clause) }
      return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
    }
    return sentences.isEmpty ? nil : sentences.joined(separator: ". ") + period
  }

  /// A part of a name or a path, as in `compose-ui`, is no such word.
  static func speaksOfCompose(_ text: Substring) -> Bool {
    let words = text.split { character in !character.isAlphanumeric(or: "_-/") }
    return words.contains { word in composeWords.contains(String(word)) }
  }

  // MARK: Values

  func reworded(_ written: FoundCause) -> FoundCause {
    var cause = written
    cause.title = reworded(cause.title)
    cause.explanation = leavingOut(Self.speaksOfCompose, of: cause.explanation) ?? ""
    cause.afterwards = reworded(cause.afterwards)
    cause.facts = cause.facts.map(reworded)
    cause.missing.removeAll { evidence in Self.speaksOfCompose(evidence[...]) }
    return cause
  }

  func reworded(_ written: Remedy) -> Remedy {
    var remedy = written
    remedy.title = reworded(remedy.title)
    remedy.caution = remedy.caution.flatMap(reworded(warning:))
    for (index, step) in written.steps.enumerated() {
      remedy.steps[index].task = reworded(step.task)
      remedy.steps[index].why = step.why.flatMap { why in leavingOut(Self.speaksOfCompose, of: why)
      }
      // It may be a command, so nothing is left out of it.
      remedy.steps[index].verify = step.verify.flatMap { text in
        leavingOut({ _ in false }, of: text)
      }
    }
    return remedy
  }
}
