import Basics

/// Follows a command through shell scripts and `package.json` to the files that it starts.
package struct StartChain {
  /// In the order in which they are reached.
  package private(set) var leads: [Lead] = []
  private let sources: ProjectSources

  private static let maxLeads = 8
  private static let runners: Set<String> = ["npm", "yarn", "pnpm", "bun"]

  package init(of command: String, in sources: ProjectSources) {
    self.sources = sources
    follow(command)
  }

  private mutating func follow(_ command: String) {
    let words = command.prefix(8000).split { character in !character.isAlphanumeric(or: "_-./:") }
      .map(String.init)
    for (index, word) in words.enumerated() {
      if Self.runners.contains(word) {
        let name = words[(index + 1)...].first { next in next != "run" && next.first != "-" }
        if let name { followScript(named: name) }
      } else if let file = file(startedBy: word), add(Lead(kind: .namedFile, file: file)) {
        let lines = sources.lines(of: file)
        guard file.hasSuffix(".sh") || lines.first?.hasSuffix("sh") == true else { continue }
        follow(lines.filter { line in !line.hasPrefix("#") }.joined(separator: "\n"))
      }
    }
  }

  private mutating func followScript(named name: String) {
    guard let manifest = ownFile(at: "package.json") else { return }
    for (number, line) in zip(1..., sources.lines(of: manifest)) {
      for key in ["pre" + name, name] {
        guard let range = line.firstRange(of: "\"\(key)\":"),
          add(Lead(kind: .definition, file: manifest, line: number, word: key))
        else { continue }
        follow(String(line[range.upperBound...]))
      }
    }
  }

  /// A path, a Makefile, the source of a compiled file, or a module of Python such as `shop.main:app`.
  private func file(startedBy word: String) -> String? {
    if word == "make" { return ownFile(at: "Makefile") }
    guard word.contains(where: "./:".contains) else { return nil }
    let module = word.prefix { character in character != ":" }.replacing(".", with: "/")
    let stem = word.hasSuffix(".js") ? String(word.dropLast(3)) : word
    return [word, "\(stem).ts", "\(module).py"].firstResult(ownFile)
  }

  private func ownFile(at path: String) -> String? {
    sources.file(at: path).flatMap { file in sources.isInScope(file.path) ? file.path : nil }
  }

  private mutating func add(_ lead: Lead) -> Bool {
    guard leads.count < Self.maxLeads, !leads.contains(lead) else { return false }
    leads.append(lead)
    return true
  }
}
