import Basics
import Findings
import Intake
import Interpretation
import LogStream

/// One condition of `--where`, such as `status>=500`, `duration>1s` or `route~checkout`.
package struct FieldCondition: Sendable {
  /// Those of two characters come first, since they begin like the others.
  private enum Comparison: String, CaseIterable {
    case atLeast = ">="
    case atMost = "<="
    case differs = "!="
    case lacks = "!~"
    case above = ">"
    case below = "<"
    case equals = "="
    case contains = "~"
  }

  let name: String
  private let comparison: Comparison
  private let wanted: String

  /// Nil unless the text is a name, a comparison and a value; `<` and `>` need one that has an order.
  package init?(_ text: String) {
    let front = text.prefix { !"<>=!~".contains($0) }
    let rest = text[front.endIndex...].dropFirst(text.hasPrefix(front + "==") ? 1 : 0)
    guard let comparison = Comparison.allCases.first(where: { rest.hasPrefix($0.rawValue) }) else {
      return nil
    }
    (name, self.comparison) = (front.trimmingBlanks, comparison)
    wanted = rest.dropFirst(comparison.rawValue.count).trimmingBlanks.lowercased()
    let needsOrder = [.atLeast, .atMost, .above, .below].contains(comparison)
    guard !name.isEmpty, !needsOrder || number(wanted) != nil else { return nil }
  }

  /// What to type instead, if the value has a syntax that is not understood.
  package var syntaxHint: String? {
    if name == "level", comparison == .equals, number(wanted) == nil {
      return
        "--where: the levels are \(Level.allCases.map(\.rawValue).joined(separator: ", ")); 'level>=warning' chooses several"
    }
    return LineSelection.looksLikePattern(wanted) ? plainTextHint : nil
  }

  /// The same for a value that may be meant as it is, and so is doubted only if no line has it.
  var hintWithoutMatch: String? {
    let isDoubtful =
      wanted.contains { "*%,=~<>'\"".contains($0) } || name == "status" && wanted.contains("-")
    return isDoubtful && syntaxHint == nil ? plainTextHint : nil
  }

  private var plainTextHint: String {
    "--where compares \(name) with one plain value; write '\(name)~PART' for a part of it, "
      + "status=5xx or 'status>=500' for a range, and one --where for each condition"
  }

  /// The first digits of a number such as `5xx`.
  private var wantedDigits: Substring? {
    let digits = wanted.prefix(while: \.isNumber)
    let isClass =
      wanted.utf8.count == 3 && !digits.isEmpty
      && wanted.dropFirst(digits.count).allSatisfy { $0 == "x" }
    return isClass ? digits : nil
  }

  var isAboutError: Bool { ["errorType", "errorMessage", "errorPlace"].contains(name) }

  /// The value of a field in an event, or else in the line; nil if neither has one.
  static func value(of name: String, in event: EventSummary, _ record: Record) -> String? {
    if let known = event.fields.first(where: { $0.name == name }) { return known.value }
    if name == "message" { return record.message.string }
    return (record.fields.value(atPath: name) ?? pair(name, in: record.text.firstLine))?.string
  }

  /// The value of its field; a line's bare number has no unit, and cannot be compared with a time.
  func value(in event: EventSummary, _ record: Record) -> String? {
    // A report gives the id of a family to the group that it has folded.
    if name == "errorGroup", event.errorKey?.folded?.id == wanted { return wanted }
    let value = Self.value(of: name, in: event, record)
    let lacksUnit = Double(value ?? "") != nil && wanted.withByteText { $0.duration() != nil }
    return lacksUnit && !event.fields.contains { $0.name == name } ? nil : value
  }

  func holds(for value: String) -> Bool {
    let value = value.lowercased()
    let (left, right) = (number(value) ?? .nan, number(wanted) ?? .nan)
    let isInClass =
      wanted.utf8.last == UInt8(ascii: "x") && (100..<1000).contains(left)
      && wantedDigits.map { value.hasPrefix($0) } == true
    // A Double does not have all digits of a long id.
    let isEqual = value == wanted || isInClass || left == right && abs(left) < 1e15
    return switch comparison {
    case .atLeast: left >= right
    case .atMost: left <= right
    case .above: left > right
    case .below: left < right
    case .equals: isEqual
    case .differs: !isEqual
    case .contains: value.contains(wanted)
    case .lacks: !value.contains(wanted)
    }
  }

  /// A number, the seconds of a duration, or the rank of a level.
  private func number(_ text: String) -> Double? {
    text.withByteText { bytes in
      if name == "level" { return LevelWord.level(bytes).map { Double($0.rank) } }
      guard let duration = bytes.duration(), duration.end == bytes.count else {
        return Double(text)
      }
      return (duration.seconds * 1e9).rounded() / 1e9
    }
  }

  /// The value of `name=value` among the words of a plain line.
  private static func pair(_ name: String, in line: ByteText) -> ByteText? {
    " \(name)=".withByteText { key in
      let start = line.holds(key.dropping(1), at: 0) ? -1 : line.firstIndex(of: key)
      guard let value = start.map({ line.dropping($0 + key.count) }) else { return nil }
      return value.hasPrefix("\"")
        ? value.dropping(1).prefix(before: "\"") : value.prefix(before: " ")
    }
  }
}
