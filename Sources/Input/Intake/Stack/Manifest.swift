import Basics

/// The packages that a service's `package.json`, requirements file or `pyproject.toml` lists.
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
  /// Whether the build copies the file into the image.
  package var isBuilt: Bool = false
  /// Whether the Dockerfile leaves out the packages for development.
  package var omitsDevelopment: Bool = false

  private static let maxLines = 1000

  package var isOfNode: Bool { path.hasSuffix(".json") }

  package static func matches(_ path: String) -> Bool {
    ["package.json", "pyproject.toml", "Pipfile"].contains(path.lastPathPart)
      || path.hasSuffix(".txt") && path.contains("requirements")
  }

  package init(path: String, text: String) {
    self.path = path
    let isList = path.hasSuffix(".txt")
    var section = ""
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).prefix(Self.maxLines)
    for (index, line) in lines.enumerated() {
      for item in line.prefix(2000).prefix(while: { $0 != "#" }).split(
        whereSeparator: "{[,".contains)
      {
        let word = item.drop { " \t\"'".contains($0) }.prefix { $0.isAlphanumeric(or: "@/._-") }
        let rest = item[word.endIndex...].trimming { " \t\"':]}".contains($0) }
        let opensBlock = isOfNode ? rest.isEmpty : line.first == "[" || word == "dependencies"
        if opensBlock, !word.isEmpty { section = word.lowercased() }
        let isListed = isList || section.contains("dependenc") || section.hasSuffix("packages")
        guard isListed, !opensBlock, word.first?.isLetter == true || word.first == "@" else {
          continue
        }
        let range = rest.trimmingPrefix("= \"")
        let version = range.allSatisfy { $0.isNumber || " .<=>~^*".contains($0) } ? range : ""
        entries.append(
          Entry(
            name: String(word), version: String(version), line: index + 1,
            isForDevelopment: section.hasPrefix("dev")))
      }
    }
  }
}
