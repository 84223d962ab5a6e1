import Basics
import BuiltInPatterns
import Findings
import Redaction
import Remedies

/// One run of removed lines, whose hidden values the lines in their place may keep.
///
/// The number of a placeholder holds for one briefing only, so its value is read from the file.
struct ReplacedLines {
  private struct HiddenValue {
    let placeholder: String
    let text: String
    /// The real line, and its part before the value.
    let line: String
    let lead: String
  }

  /// `file:line`.
  private let place: String
  /// The values that no new line has taken yet; each can be taken once.
  private var values: [HiddenValue] = []
  private var credentials: Set<String> = []

  private static let standIns = BuiltInPatterns.words("answers/stand-ins")

  /// Takes each line as the diff quotes it, and as the file has it.
  init(_ lines: [(quoted: String, real: String)], at place: String) {
    self.place = place
    for line in lines {
      let quoted = Array(line.quoted.trimmingBlanks.utf8)
      let real = Array(line.real.trimmingBlanks.utf8)
      let ranges = LinePattern(redacted: quoted).match(real) ?? [:]
      for (index, placeholder) in Placeholder.all(in: quoted).enumerated() {
        guard let range = ranges[index] else { continue }
        values.append(
          HiddenValue(
            placeholder: Self.text(quoted[placeholder.range]), text: Self.text(real[range]),
            line: line.real, lead: Self.text(real[..<range.lowerBound])))
      }
      credentials.formUnion(Redactor().credentials(in: line.real))
    }
  }

  /// The new lines with their values, and a warning if a hidden value is gone from them.
  mutating func replace(by added: [String]) throws(PatchRefusal)
    -> (lines: [String], warning: String?)
  {
    var lines: [String] = []
    for line in added { lines.append(try filled(line)) }
    let whole = lines.joined(separator: "\n")
    guard !values.isEmpty || !credentials.allSatisfy(whole.containsBytes) else {
      return (lines, nil)
    }
    guard !Self.standIns.contains(where: whole.lowercased().containsBytes) else {
      throw PatchRefusal("the diff writes a placeholder over the hidden value at \(place)")
    }
    return (lines, "The diff removes or replaces a hidden value at \(place).")
  }

  private mutating func filled(_ added: String) throws(PatchRefusal) -> String {
    let bytes = Array(added.utf8)
    var line = ""
    var end = 0
    var taken: [(value: HiddenValue, lead: String)] = []
    for placeholder in Placeholder.all(in: bytes) {
      let name = Self.text(bytes[placeholder.range])
      guard let index = values.firstIndex(where: { value in value.placeholder == name }) else {
        throw moving(name)
      }
      line += Self.text(bytes[end..<placeholder.range.lowerBound])
      taken.append((values[index], line))
      line += values.remove(at: index).text
      end = placeholder.range.upperBound
    }
    line += Self.text(bytes[end...])
    for (value, lead) in taken where !Self.staysInPlace(value, after: lead, in: line) {
      throw moving(value.placeholder)
    }
    return line
  }

  private func moving(_ placeholder: String) -> PatchRefusal {
    PatchRefusal(
      "the diff moves or copies the hidden value \(placeholder) at \(place); a hidden value may "
        + "only stay in its own setting, and others can refer to that by a variable")
  }

  /// Whether the value keeps its setting, or gets another secret's name, and no new recipient.
  private static func staysInPlace(_ value: HiddenValue, after lead: String, in line: String)
    -> Bool
  {
    guard OutsideHosts.all(in: line).isSubset(of: OutsideHosts.all(in: value.line)) else {
      return false
    }
    let (oldWords, newWords) = (words(of: value.lead), words(of: lead))
    if oldWords == newWords { return true }
    // An env file's values are hidden whatever their names, which may be misspelt.
    let isRespelt = Spelling.nearest(oldWords.joined(), in: [newWords.joined()]) != nil
    if isRespelt, oldWords.count == 1, Redactor().credentials(in: value.line).isEmpty {
      return true
    }
    let isStillSecret =
      Placeholder.occurs(in: value.text) || value.placeholder.hasPrefix("<value-")
      || Redactor().credentials(in: line).contains(where: value.text.containsBytes)
    return isStillSecret && (oldWords.first == newWords.first || oldWords.count == newWords.count)
  }

  private static func words(of text: String) -> [Substring] {
    text.split { character in !character.isAlphanumeric(or: "_") }
  }

  private static func text(_ bytes: ArraySlice<UInt8>) -> String {
    String(decoding: bytes, as: UTF8.self)
  }
}
