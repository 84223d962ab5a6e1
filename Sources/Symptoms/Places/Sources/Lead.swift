import BuiltInPatterns

/// A file, or one of its lines, to which an error leads.
package struct Lead: Equatable {
  package enum Kind {
    /// A frame of a trace, or the position of a compiler's error.
    case position
    /// The line that a frame quotes, which has another number by now.
    case movedPosition
    case namedFile
    /// The file of a class that the log names, for example as its logger.
    case namedClass
    /// A frame that shows the project, but not the place.
    case launcher
    /// The line has words of the error.
    case words
    /// The line defines something that the error names.
    case definition
    /// The line imports the file that the error misses, or pins the version that it names.
    case dependency
    /// The line declares the route that has failed.
    case route
  }

  package let kind: Kind
  package let file: String
  /// 1-based.
  package var line: Int?
  /// The text of the error that stands in the line.
  package var word: String = ""
  /// Whether hardly another place could be meant, in this project or in any other.
  package var isDistinct: Bool = false

  /// The same line, with a text of the error marked in it.
  package func marking(_ text: String) -> Lead {
    Lead(kind: kind, file: file, line: line, word: text)
  }

  private static let launchers = BuiltInPatterns.sourceWords("launchers")

  /// Whether a line only starts a framework or hands a request on, so that every error passes through it.
  package static func isLauncher(_ code: String) -> Bool {
    launchers.contains { call in code.contains(call) }
  }
}
