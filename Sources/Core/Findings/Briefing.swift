/// The ranked excerpts of logs and files from which a reader can explain an error.
package struct Briefing: Equatable, Sendable {
  package struct Line: Equatable, Sendable, Codable {
    /// 1-based; outside of files it only orders the lines.
    package var number: Int
    package var text: String
    /// The parts of the text that are secret, although the line alone may not show that.
    package var secrets: [String]?

    package init(number: Int, text: String) {
      self.number = number
      self.text = text
    }
  }

  package struct Excerpt: Equatable, Sendable {
    package enum Kind: Sendable {
      case error, log, facts
      /// Lines of a file to which the error leads.
      case lead
      /// Lines of a file that makes, starts or configures a service.
      case setup
    }

    package var kind: Kind
    /// The path from the project's folder, or a heading; excerpts of one title are shown together.
    package var title: String
    /// Why a file is shown: `named by the error`.
    package var reason: String
    /// The most important first, so that any first part is an excerpt too.
    package var lines: [Line]

    package init(_ kind: Kind, _ title: String, reason: String = "", lines: [Line]) {
      self.kind = kind
      self.title = title
      self.reason = reason
      self.lines = lines
    }

    package var quotesFile: Bool { kind == .lead || kind == .setup }
  }

  /// The most important first; a file may come again with more lines.
  package var excerpts: [Excerpt] = []
  /// What was not searched or not shown, a sentence each.
  package var notes: [String] = []
  /// The values of env files that no excerpt may repeat.
  package var secrets: [String] = []

  /// The bytes of a prompt, and of the excerpts in a bundle.
  package static let defaultBudget: Int = 24_000
  /// The bytes of a heading and its fences, besides title and reason.
  private static let headingBytes = 40
  /// Fewer lines of a longer excerpt say nothing.
  private static let minLines = 4

  package init() {}

  /// As much as fits into some bytes: one excerpt for each title, with its lines in their own order.
  ///
  /// No excerpt takes more than a quarter, so that a small budget still reaches the later ranks.
  package func fitted(to budget: Int) -> [Excerpt] {
    var fitted: [Excerpt] = []
    var remaining = budget
    for excerpt in excerpts {
      let index = fitted.firstIndex { other in other.title == excerpt.title }
      let shown = Set(index.map { index in fitted[index].lines.map(\.number) } ?? [])
      let new = excerpt.lines.filter { line in !shown.contains(line.number) }
      var size = Self.headingBytes + excerpt.title.utf8.count + excerpt.reason.utf8.count
      var taken: [Line] = []
      for line in new {
        let room = taken.count < Self.minLines ? remaining : min(remaining, budget / 4)
        guard size + line.text.utf8.count < room else { break }
        size += line.text.utf8.count + 1
        taken.append(line)
      }
      let needed = excerpt.quotesFile ? min(new.count, Self.minLines) : 1
      guard !taken.isEmpty, taken.count >= needed else { continue }
      remaining -= size
      if let index {
        fitted[index].lines += taken
      } else {
        fitted.append(Excerpt(excerpt.kind, excerpt.title, reason: excerpt.reason, lines: taken))
      }
    }
    for index in fitted.indices {
      fitted[index].lines.sort { one, other in one.number < other.number }
    }
    return fitted
  }
}
