import Basics
import BuiltInPatterns
import ComposeFile
import Diagnosis
import Findings
import StackModel

/// What the edits of a remedy mean for its proof.
extension Remedy {
  /// Whether another program may run afterwards; a rule's edit of settings or line ends rules that out.
  var editsProgram: Bool {
    guard author == .rule else { return true }
    return files.contains { file in
      let isSettings =
        ConfigurationFile.matches(file.path)
        || [".env", ".yml", ".yaml"].contains { mark in file.path.contains(mark) }
      return !isSettings && Self.lines(of: file.before) != Self.lines(of: file.after)
    }
  }

  /// A file to which an outside diff adds an error handler without changing a word of the former code.
  var fileThatOnlyCatches: String? {
    guard author != .rule else { return nil }
    let handlers = Set(BuiltInPatterns.words("proposals/catching"))
    let catching = files.first { file in
      let changes = LineChange.all(from: file.before, to: file.after)
      let oldLines = file.before.splitAtLineFeeds()
      let removed = Self.codeWords(in: changes.flatMap { change in oldLines[change.range] })
      let added = Self.codeWords(in: changes.flatMap(\.lines))
      return !file.isNew && Set(removed).isSubset(of: added)
        && added.count(where: handlers.contains) > removed.count(where: handlers.contains)
    }
    return catching?.path
  }

  private static func codeWords(in lines: [ArraySlice<UInt8>]) -> [String] {
    let code = lines.map { line in String(decoding: line, as: UTF8.self).trimmingBlanks }
      .filter { line in !["#", "//", "*", "/*"].contains(where: line.hasPrefix) }
    return code.flatMap { line in
      line.split { character in !character.isAlphanumeric(or: "_") }.map(String.init)
    }
  }

  /// Whether it gets a failed build to pass with fewer commands that can fail.
  var skipsBuildStep: Bool {
    guard operations.contains(where: { operation in operation.action == .build }) else {
      return false
    }
    return files.contains { file in
      Self.buildCommandCount(in: file.after) < Self.buildCommandCount(in: file.before)
    }
  }

  private static func buildCommandCount(in dockerfile: [UInt8]) -> Int {
    let text = lines(of: dockerfile).joined(separator: "\n").replacing("\\\n", with: " ")
    var count = 0
    for line in text.split(separator: "\n") {
      let parts = line.split(maxSplits: 1, whereSeparator: \.isWhitespace).map(String.init)
      guard parts.count == 2, ["RUN", "COPY", "ADD"].contains(parts[0].uppercased()) else {
        continue
      }
      count += parts[1].split(separator: "&&").count { command in
        !ShellStatus.isAlwaysZero(String(command))
      }
    }
    return count
  }

  private static func lines(of bytes: [UInt8]) -> [Substring] {
    String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
  }
}
