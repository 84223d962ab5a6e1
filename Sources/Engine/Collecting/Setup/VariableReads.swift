import Basics
import BuiltInPatterns
import StackModel

/// Finds the names of the variables that a source file reads.
enum VariableReads {
  private static let readers = BuiltInPatterns.words("setup/variable-readers")
  /// A web server passes these with each request, in a dictionary that is also called `environ`.
  private static let requestVariables = Set(BuiltInPatterns.words("setup/request-variables"))
  private static let endings = [
    ".py", ".js", ".mjs", ".cjs", ".ts", ".rb", ".go", ".php", ".prisma", ".sh",
  ]
  /// What follows a read whose value may be absent.
  private static let fallbacks = ["||", "?", "or ", "==", "!=", "&&"]

  static func isSource(_ path: String) -> Bool { endings.contains(where: path.hasSuffix) }

  static func all(in bytes: [UInt8], of path: String) -> [SetupFacts.Variable] {
    let text = String(decoding: bytes, as: UTF8.self)
    let isScript = path.hasSuffix(".sh")
    let cues = isScript ? ["$"] : readers.filter(text.containsBytes)
    let hasSettingsClass =
      text.containsBytes(of: "BaseSettings)") && !text.containsBytes(of: "env_prefix")
    guard !cues.isEmpty || hasSettingsClass else { return [] }
    let lines = bytes.splitAtLineFeeds().map { line in
      String(decoding: line.prefix(400), as: UTF8.self)
    }
    let reads = lines.flatMap { line in
      cues.filter(line.containsBytes).flatMap { cue in variables(after: cue, in: line) }
    }
    // A script sets most of its variables itself.
    guard !isScript else {
      return reads.map { read in SetupFacts.Variable(read.name, hasDefault: true) }
    }
    return reads + (hasSettingsClass ? settingsFields(in: lines) : [])
  }

  private static func variables(after cue: String, in line: String) -> [SetupFacts.Variable] {
    guard !["#", "//"].contains(where: line.trimmingBlanks.hasPrefix) else { return [] }
    return line.ranges(of: cue).compactMap { range in
      let start = line[range.upperBound...].drop(while: "\"'{".contains)
      let name = start.prefix { character in character.isAlphanumeric(or: "_") }
      let isCall = cue.last == "("
      guard name.first?.isLetter == true, name == name.uppercased(),
        !requestVariables.contains(String(name)),
        !isCall || start.startIndex > range.upperBound
      else { return nil }
      let rest = start[name.endIndex...].drop(while: "\"'".contains)
      let hasFallback = fallbacks.contains(where: rest.drop(while: ")] ".contains).hasPrefix)
      return SetupFacts.Variable(
        String(name), hasDefault: hasFallback || (isCall && rest.first == ","))
    }
  }

  /// The fields of Pydantic's settings, such as `db_host: str`.
  private static func settingsFields(in lines: [String]) -> [SetupFacts.Variable] {
    var isInClass = false
    return lines.compactMap { line in
      if line.first?.isLetter == true { isInClass = line.containsBytes(of: "BaseSettings)") }
      guard isInClass, line.hasPrefix("    ") else { return nil }
      let name = line.dropFirst(4).prefix { character in character.isAlphanumeric(or: "_") }
      guard name.first?.isLetter == true, line[name.endIndex...].first == ":" else { return nil }
      return SetupFacts.Variable(name.uppercased(), hasDefault: line.contains("="))
    }
  }
}
