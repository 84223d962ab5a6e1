package import Builds
import Basics
package import Findings

/// The packages that a file of a service lists, such as `package.json` or `Gemfile`.
package struct Manifest: Codable, Equatable, Sendable {
  package struct Entry: Codable, Equatable, Sendable {
    package var name: String
    /// The range as it is written; empty for any version, and for an address.
    package var version: String
    package var line: Int
    package var isForDevelopment: Bool
  }

  package var path: String
  package var entries: [Entry] = []
  /// Whether the build copies the file into the image, and has a step that may install it.
  package var isBuilt: Bool = false
  /// Whether the Dockerfile leaves out the packages for development.
  package var omitsDevelopment: Bool = false
  /// When the file was saved; nil if unknown.
  package var saved: Timestamp?

  private static let maxLines = 1000

  package var ecosystem: Ecosystem? { Ecosystem.of(manifest: path) }

  package static func matches(_ path: String) -> Bool { Ecosystem.of(manifest: path) != nil }

  /// Notes what the Dockerfile that copies the file does with it; a script of the build may do anything.
  package mutating func note(dockerfile: Dockerfile) {
    guard let ecosystem else { return }
    let steps = dockerfile.instructions.flatMap { instruction in
      [instruction.text] + instruction.heredocs
    }.joined(separator: " ")
    let words = Set(steps.split { !$0.isLetter }.map(String.init))
    isBuilt = !words.isDisjoint(with: ecosystem[.installers] + ["sh", "make"])
    omitsDevelopment = ecosystem[.omitsDevelopment].contains { steps.contains($0) }
  }

  package init(path: String, text: String) {
    self.path = path
    let isList = path.hasSuffix(".txt")
    let worded = ecosystem.flatMap { $0[.entries].isEmpty ? nil : $0 }
    var section = ""
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).prefix(Self.maxLines)
    for (index, line) in lines.enumerated() {
      if let name = worded?.match(.entries, in: line.trimmingBlanks)?["name"] {
        entries.append(Entry(name: name, version: "", line: index + 1, isForDevelopment: false))
      }
      for item in line.prefix(2000).prefix(while: { $0 != "#" }).split(
        whereSeparator: "{[,".contains)
      {
        let word = item.drop { " \t\"'".contains($0) }.prefix { $0.isAlphanumeric(or: "@/._-") }
        let rest = item[word.endIndex...].trimming { " \t\"':]}".contains($0) }
        let opensBlock =
          path.hasSuffix(".json") ? rest.isEmpty : line.first == "[" || word == "dependencies"
        if opensBlock, !word.isEmpty { section = word.lowercased() }
        let isListed =
          isList || section.contains("dependenc") || section.hasSuffix("packages")
          || section.hasPrefix("require")
        guard isListed, !opensBlock, word.first?.isLetter == true || word.first == "@" else {
          continue
        }
        let range = rest.trimmingPrefix("= \"")
        let version = range.allSatisfy { $0.isNumber || " .<=>~^*".contains($0) } ? range : ""
        entries.append(
          Entry(
            name: String(word), version: String(version), line: index + 1,
            isForDevelopment: section.hasPrefix("dev") || section.hasSuffix("-dev")))
      }
    }
  }
}
