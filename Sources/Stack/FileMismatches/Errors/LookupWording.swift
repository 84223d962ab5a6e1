import Basics
import BuiltInPatterns
import Matching
import YAML

/// A kind of message whose subject can be looked up in the project: a row of `Patterns/tables/lookups.yaml`.
package enum LookupWording: String, CaseIterable, Codable, Sendable {
  case settingsList = "settings-list"
  case missingField = "missing-field"
  case invalidField = "invalid-field"
  case invalidVariable = "invalid-variable"
  case missingKey = "missing-key"
  case emptyValue = "empty-value"
  case unknownTask = "unknown-task"
  case unknownModule = "unknown-module"
  case unknownTable = "unknown-table"
  case unknownHost = "unknown-host"
  case unknownVariable = "unknown-variable"
  case unknownSetting = "unknown-setting"
  case missingColumn = "missing-column"
  case neededVersion = "needed-version"
  case missingFile = "missing-file"

  package static let unknownNames: [LookupWording] = [
    .unknownTask, .unknownModule, .unknownTable, .unknownHost, .unknownVariable, .unknownSetting,
  ]

  private static let rows: [YAMLNode] = BuiltInPatterns.table("lookups")
  private static let messages: [LookupWording: [Template]] = templates(under: "match")
  private static let definitions: [LookupWording: [Template]] = templates(under: "defined")
  private static let maxLines: Int = 64

  private static func templates(under key: String) -> [LookupWording: [Template]] {
    Dictionary(
      uniqueKeysWithValues: allCases.map { wording in
        (wording, (wording[key]?.texts ?? []).compactMap { text in try? Template(text) })
      })
  }

  private subscript(key: String) -> YAMLNode? {
    Self.rows.first { row in row["wording"]?.text == rawValue }?[key]
  }

  private static func values(of templates: [Template]?, in line: String) -> [String: String]? {
    templates?.firstResult { template in
      template.captures(in: line).map { captures in
        Dictionary(zip(template.placeholders.map(\.name), captures)) { first, _ in first }
      }
    }
  }

  /// What a line names, by placeholder; nil for another kind of line.
  package func values(in line: String) -> [String: String]? {
    guard let values = Self.values(of: Self.messages[self], in: line.trimmingBlanks) else {
      return nil
    }
    return (self["unless"]?.texts ?? []).contains(where: line.containsBytes) ? nil : values
  }

  package func matches(_ line: String) -> Bool { values(in: line) != nil }

  /// The last lines of this kind in a log.
  package func lines(in log: ArraySlice<UInt8>) -> [String] {
    guard Self.values(of: Self.messages[self], in: String(decoding: log, as: UTF8.self)) != nil
    else { return [] }
    let all = log.split(separator: 0x0A).map { bytes in
      String(decoding: bytes.prefix(2000), as: UTF8.self)
    }
    return all.filter(matches).suffix(Self.maxLines)
  }

  /// The names in those lines, the last one first.
  package func names(in log: ArraySlice<UInt8>) -> [String] {
    lines(in: log).reversed().compactMap { line in values(in: line)?["name"] }.distinct()
  }

  // MARK: Unknown names

  package var noun: String { self["noun"]?.text ?? "name" }

  /// Whether its names are the paths of modules and their functions, such as `shop.tasks.bill`.
  package var isDotted: Bool { self["dotted"]?.text == "true" }

  /// Whether only the code of the failing service can define or use its names.
  package var isLimitedToOwnCode: Bool { self["own"]?.text == "true" }

  /// Whether a name is written as those of this kind are.
  package func admits(_ name: String) -> Bool { !isInCapitals || name == name.uppercased() }

  private var isInCapitals: Bool { self["capitals"]?.text == "true" }

  /// The name that a line defines; in lower case, unless this kind has names in capitals.
  package func definedName(in line: String) -> String? {
    let values = Self.values(of: Self.definitions[self], in: line.trimmingBlanks.lowercased())
    guard let name = values?["name"] else { return nil }
    guard isInCapitals else { return name }
    return line.contains(name.uppercased()) ? name.uppercased() : nil
  }

  /// A line of code with another name wherever it uses one as a name of this kind; nil if it does not.
  package func replacing(_ wrong: String, with right: String, in line: String) -> String? {
    // `from orders import x` names no table.
    guard isDotted || !line.contains(" import ") else { return nil }
    let uses = (self["used"]?.items ?? []).map(\.texts).filter { pair in pair.count == 2 }
    let ranges = line.ranges(of: wrong).filter { range in
      let (before, after) = (line[..<range.lowerBound].lowercased(), line[range.upperBound...])
      guard after.first?.isAlphanumeric(or: "_") != true else { return false }
      return uses.contains { pair in before.hasSuffix(pair[0]) && after.hasPrefix(pair[1]) }
        || isValueOfKey(between: before, and: after)
    }
    guard !ranges.isEmpty else { return nil }
    let starts = [line.startIndex] + ranges.map(\.upperBound)
    let ends = ranges.map(\.lowerBound) + [line.endIndex]
    return zip(starts, ends).map { start, end in line[start..<end] }.joined(separator: right)
  }

  /// Whether a name begins the string after one of the keys, as in `host="db"` and `"HOST": "db:5432"`.
  private func isValueOfKey(between before: String, and after: Substring) -> Bool {
    guard let quote = before.last, "\"'".contains(quote), [quote, ":"].contains(after.first) else {
      return false
    }
    let key = before.trimming(while: " \"'=:>,".contains)
    return (self["keys"]?.texts ?? []).contains(where: key.hasSuffix)
  }
}
