package import Diagnosis
package import Findings

extension FoundCause {
  /// Whether it names the lines at fault itself, which need not be those that its remedy edits.
  package var showsOwnLines: Bool { !places.isEmpty || isComposeState }
}

/// One block of the short answer: a service, what is wrong with it, the evidence and the fix.
package struct Fault: Sendable {
  /// A line of a log, or a message of the engine.
  package struct Quote: Sendable {
    package var evidence: Evidence
    /// Words to keep when the line is shortened.
    package var keywords: [String]
    /// The names, paths and addresses that the fault is about; they count more than words.
    package var objects: [String] = []
    /// Where a reader finds the line; nil for the location of the evidence.
    package var location: String?
    /// The errors like it.
    package var group: ErrorList.Entry?
    /// Whether the headline has its whole message.
    package var isInHeadline: Bool = false
    /// The rest of a line whose error the headline has.
    package var details: String?

    package init(evidence: Evidence, keywords: [String] = [], objects: [String] = []) {
      (self.evidence, self.keywords, self.objects) = (evidence, keywords, objects)
    }

    /// How often the log has it: `59 times, last at 01:58:30 UTC`; nil for a single line.
    package var frequency: String? {
      guard let extent = group?.extent, extent.count > 1 else { return nil }
      let last = extent.last.time.map(Phrase.zonedTime)
      let count = (group?.isPartial == true ? "at least " : "") + Phrase.number(extent.count)
      return
        "\(count) times, last at \(last ?? "line \(max(extent.last.line, evidence.line ?? 0))")"
    }

    package var citation: String { location ?? evidence.location }

    /// The same as `text`, for a quote directly below the headline.
    package func textBelowHeadline(width: Int) -> String {
      guard let details else { return text(width: width) }
      let text = DecidingWords.of(details, keywords: keywords, objects: objects, width: width - 2)
      return "… " + text.trimmingPrefix("…")
    }

    /// The most relevant part of the line, in at most `width` cells.
    package func text(width: Int) -> String {
      DecidingWords.of(evidence.text, keywords: keywords, objects: objects, width: width)
    }
  }

  /// Names the service and the fault.
  package let headline: String
  /// The services that the block covers.
  package var services: [String]
  /// The cause, if one is at least likely.
  package let cause: FoundCause?
  /// The one error that it is about; nil for a failure without a line.
  package let error: DecisiveLine?
  /// That error, after the message of the engine or of a check that shows the cause.
  package var quotes: [Quote] = []
  /// The lines of the compose or configuration file that are at fault.
  package var excerpts: [FileExcerpt] = []
  /// The state of the service and what follows from it, a sentence each.
  package var facts: [String] = []
  /// The one of those facts that names the other services of the incident.
  package var spread: String?
  /// The one of those facts that rules out a message, with that message, if a table is the evidence.
  package var sideEffect: (fact: String, quote: Quote)?
  /// The failures that one of the facts counts.
  package var countedWork: CountedWork?
  package var effects: [Effect] = []
  /// What changed before the service began to fail.
  package var changes: [RecentChange] = []
  /// The changes that only their time connects with a fault whose cause is known.
  package var coincidences: [RecentChange] = []
  /// A command that would decide what is still open.
  package var check: NextCheck?
  package var remedy: Remedy?
  /// Whether its service was restarted, and has not failed since.
  package var mayBeOver: Bool = false
  /// The line of the application's code that it shows.
  package var code: CodeLocation?
  /// What to do where no rule has a fix or a check.
  package var step: Answer.Remark?

  package init(
    headline: String, services: [String], cause: FoundCause? = nil, error: DecisiveLine? = nil
  ) {
    (self.headline, self.services, self.cause, self.error) = (headline, services, cause, error)
  }

  /// The groups that the quotes show.
  package var errors: [ErrorList.Entry] { quotes.compactMap(\.group) }

  /// The root of its incident.
  package var root: String? { cause?.incident ?? services.first }

  /// Whether it has a remedy that says what to change.
  package var hasFix: Bool {
    guard let remedy else { return false }
    return remedy.steps.first?.onlyNamesPlace != true
  }

  /// The change that a ticket shows before the fix; it folds the others.
  package var blamedChanges: [RecentChange] { changes.prefix(1).filter { $0.isCleared != true } }

  /// The first line of a file that it shows, behind its location.
  package var placeLine: String? {
    guard let excerpt = excerpts.first else { return nil }
    let line = excerpt.lines.first { $0.marked != nil } ?? excerpt.lines.first
    return "\(excerpt.location): \(line?.text.drop { $0 == " " } ?? "")"
  }

  /// One sentence on the coincidences; nil without any.
  package var coincidenceNote: String? {
    guard let first = coincidences.first else { return nil }
    let others = coincidences.dropFirst().map(\.place)
    return first.coincidence + first.removal
      + (others.isEmpty ? "" : ". Also changed: \(Phrase.list(others))")
  }
}
