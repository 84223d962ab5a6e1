import Basics

/// Where a `COPY` or `ADD` puts which files.
package struct Copy: Sendable {
  package struct Source: Sendable {
    /// With its variables resolved.
    package let text: String
    /// From the top of the context, or of the other stage.
    package let path: String
    fileprivate let pattern: PathPattern?

    /// Whether it names exactly one path.
    package var isLiteral: Bool { pattern == nil }
  }

  /// Without URLs, heredocs, and paths that have an unknown variable.
  package let sources: [Source]
  /// Absolute; nil if it is unknown, or a flag changes the usual rules.
  package let destination: String?
  /// The stage or image of `--from`.
  package let from: String?
  /// The value of `--chown`.
  package let owner: String?
  /// Whether the instruction alone shows that the destination is a folder.
  private let isIntoFolder: Bool
  private let unpacksArchives: Bool

  private static let maxSources = 64
  private static let archiveEndings = [
    ".tar", ".tgz", ".tar.gz", ".tar.xz", ".tar.bz2", ".tar.zst",
  ]

  init?(_ step: Step, _ lexer: WordLexer) {
    guard step.words.count >= 2, let last = step.words.last else { return nil }
    let instruction = step.instruction
    let local = step.words.dropLast().prefix(Self.maxSources).filter { word in
      !word.contains(where: "$:".contains) && !word.hasPrefix("<<")
    }
    sources = local.map { text in
      let path = ImagePath.relative(text)
      let pattern = PathPattern.hasWildcard(path) ? PathPattern(path, crossesFolders: false) : nil
      return Source(text: text, path: path, pattern: pattern)
    }
    let hasUsualRules = instruction.flag("parents") == nil && instruction.flag("exclude") == nil
    destination = hasUsualRules ? ImagePath.absolute(last, in: step.process.workingFolder) : nil
    from = instruction.flag("from").map { name in lexer.expanded(name) }
    owner = instruction.flag("chown").map { name in lexer.expanded(name) }
    isIntoFolder = last.hasSuffix("/") || last.lastPathPart == "." || step.words.count > 2
    unpacksArchives = step.keyword == "ADD"
  }

  /// The paths in the image of one file of the context, or of the other stage.
  ///
  /// A folder's content is copied without the folder. A file keeps its name only if the destination
  /// is a folder.
  package func targets(of file: String, destinationIsFolder: Bool = false) -> [String] {
    guard let destination else { return [] }
    return sources.compactMap { source in
      guard let inner = Self.remainder(of: file, below: source) else { return nil }
      guard inner.isEmpty else { return ImagePath.joined(destination, inner) }
      if unpacksArchives, Self.archiveEndings.contains(where: file.hasSuffix) { return nil }
      guard isIntoFolder || destinationIsFolder else { return destination }
      return ImagePath.joined(destination, file.lastPathPart ?? "")
    }
  }

  /// Whether one of its sources covers a file.
  package func takes(_ file: String) -> Bool {
    sources.contains { source in Self.remainder(of: file, below: source) != nil }
  }

  /// The paths of the context from which a path of the image could come.
  package func origins(of target: String) -> [String] {
    guard let destination, let inner = ImagePath.remainder(of: target, below: destination) else {
      return []
    }
    let guesses = sources.flatMap { source in
      [source.path, ImagePath.parent(of: source.path)].map { folder in
        ImagePath.joined(folder, inner)
      }
    }
    return guesses.distinct().filter { guess in targets(of: guess).contains(target) }
  }

  private static func remainder(of file: String, below source: Source) -> String? {
    guard let pattern = source.pattern else {
      return ImagePath.remainder(of: file, below: source.path)
    }
    let bytes = Array(file.utf8)
    return pattern.matchedLength(of: bytes).map { length in
      String(decoding: bytes.dropFirst(length + 1), as: UTF8.self)
    }
  }
}
