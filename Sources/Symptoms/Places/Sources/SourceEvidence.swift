import Basics

/// The exact evidence that a project's sources have for an error.
///
/// It gives the lines that a briefing quotes, and decides whether a log belongs to these sources.
package struct SourceEvidence {
  /// The frames, files and classes that the log names, in its order.
  package let named: [Lead]
  /// The only statements that write the messages.
  private let statements: [Lead]
  /// The only lines that have one of the error's names.
  private let names: [Lead]
  /// Whether the log has application frames, and the sources have none of their files.
  private let isContradicted: Bool

  /// Looks an error up.
  ///
  /// - Parameters:
  ///   - lines: The lines in which frames and files count.
  ///   - ownLines: Those in which a class counts too; every neighbouring line also has a logger.
  ///   - messages: The messages whose statements are searched.
  ///   - headline: The message whose names are searched.
  ///   - sources: The files to search.
  package init(
    lines: [String], ownLines: [String], messages: [String], headline: String?,
    in sources: ProjectSources
  ) {
    let own = sources.files(namedIn: ownLines)
    named = sources.files(namedIn: lines).filter { lead in
      lead.kind == .namedClass ? own.contains(lead) : !lead.file.lowercased().contains("readme")
    }
    let search = ExactSearch(sources)
    let classes = named.filter { lead in lead.kind == .namedClass }.prefix(2)
    statements =
      search.statements(writing: messages)
      + classes.flatMap { lead in search.statements(writing: messages, in: lead.file) }
    names = headline.map(search.names) ?? []
    isContradicted = sources.lacksAllFrames(in: lines)
  }

  /// The lines of frames and of a compiler's errors.
  package var positions: [Lead] {
    named.filter { lead in lead.kind == .position || lead.kind == .movedPosition }
  }

  /// The only lines that have a message or a name.
  package var byWords: [Lead] {
    (statements + names).distinct { lead in "\(lead.file):\(lead.line ?? 0)" }
  }

  /// Whether these sources wrote the log; a mere name may also be in the log of a database or a proxy.
  package var showsAuthor: Bool {
    let hasOwnCode = named.contains { lead in lead.isDistinct && lead.kind != .namedFile }
    return !isContradicted && (hasOwnCode || !statements.isEmpty)
  }

  /// Whether the log is about this project; `otherSigns` counts weak signs such as a service's name.
  package func showsProject(otherSigns: Int) -> Bool {
    // Many projects have a `main.py`, a service `api` or a package of that name, but few have two of them.
    let signs = byWords.count + min(1, positions.count) + otherSigns
    return showsAuthor || !isContradicted && (named.contains(where: \.isDistinct) || signs > 1)
  }
}
