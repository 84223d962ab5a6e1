package import Findings
import Intake
package import Redaction
import ReportModel

/// A briefing with its secrets, and the whole files from which it quotes.
package struct UnredactedBriefing {
  package var briefing: Briefing
  /// Only a whole file shows which literals of a line are secret.
  let files: [(path: String, text: String)]

  package func redacted(by redactor: inout Redactor) -> Briefing {
    for (path, text) in files {
      redactor.learn(file: path, Array(text.utf8), isSecret: false)
      redactor.literals?.add(file: path, Array(text.utf8))
    }
    // The lines of an excerpt are ranked, and only their own order shows which are source code.
    for log in briefing.fitted(to: .max) where !log.quotesFile {
      redactor.literals?.add(codeIn: Array(log.lines.map(\.text).joined(separator: "\n").utf8))
    }
    return briefing.redacted(by: &redactor)
  }
}

extension [Briefing.Excerpt] {
  /// What remains of the excerpts within some bytes.
  func fitted(to budget: Int) -> [Briefing.Excerpt] {
    var briefing = Briefing()
    briefing.excerpts = self
    return briefing.fitted(to: budget)
  }

  /// About the bytes that they take in a prompt, where a repeated line is shown once.
  var size: Int { fitted(to: .max).map(\.size).reduce(0, +) }
}

extension Briefing.Excerpt {
  /// About the bytes that it takes in a prompt, with its heading.
  var size: Int {
    lines.reduce(40 + title.utf8.count + reason.utf8.count) { sum, line in
      sum + line.text.utf8.count + 1
    }
  }
}
