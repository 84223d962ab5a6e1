import Basics
import BuiltInPatterns
package import ComposeFile
package import Findings
import Intake
import Platform
package import Redaction

extension HarmlessWords {
  package static let builtIn: HarmlessWords = HarmlessWords(list: BuiltInPatterns.sourceWords)
}

extension HiddenLiterals {
  /// Exempts a project's compose and env files, and keeps the words that its compose files show.
  package mutating func keep(_ project: ComposeProject?, text: (String) -> String?) {
    guard let project else { return }
    let own = ProjectFile.all(of: project, paths: []).filter { file in
      file.role == .compose || file.role == .environment
    }
    exemptFiles.formUnion(own.compactMap(\.path.lastPathPart))
    var redactor = Redactor()
    for file in project.files.compactMap(text) { keep(wordsOf: redactor.redact(file)) }
  }

  /// Nil for a file that has rules of its own, or whose values are all names or data of the stack.
  package func syntax(ofFile path: String, _ bytes: [UInt8]) -> LiteralSyntax? {
    let name = (path.lastPathPart ?? "").lowercased()
    let isExempt =
      exemptFiles.contains(path.lastPathPart ?? "") || name.matches(glob: "*compose*.y*ml")
      || name.hasSuffix("ignore") || name.hasSuffix(".log") || name.hasSuffix("version")
      || Manifest.matches(path) && !SourcePolicy.isCode(path)
      || SourcePolicy(nil).isEnvironment(path) && !name.contains("dockerfile")
      || bytes.starts(with: "-----BEGIN ".utf8) || bytes.contains(0)
    return isExempt ? nil : LiteralSyntax(file: path, bytes)
  }

  package mutating func add(file path: String, _ bytes: [UInt8]) {
    if let syntax = syntax(ofFile: path, bytes) { add(file: bytes, syntax) }
  }

  /// Adds a line of a file that may have changed since, or that is not at hand.
  package mutating func add(line: String, ofFile path: String) {
    // A single line is no whole file, whose only line would be a value.
    if let syntax = syntax(ofFile: path, []) { add(line: Array(line.utf8), syntax) }
  }

  package mutating func add(_ change: RecentChange) {
    for line in change.lines { add(line: line.text, ofFile: change.name) }
  }

  package mutating func add(_ sighting: Sighting) {
    if let change = sighting.change { add(change) }
    guard let place = sighting.place, let colon = place.firstRange(of: ": ") else { return }
    let file = place[..<colon.lowerBound].prefix { character in character != ":" }
    add(line: String(place[colon.upperBound...]), ofFile: String(file))
  }
}
