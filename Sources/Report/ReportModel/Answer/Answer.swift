package import Diagnosis
package import Findings

/// The short answer with which every form of a report begins.
///
/// `Analysis` decides it from the redacted report; the renderers only lay it out.
package struct Answer: Sendable {
  /// One labelled sentence.
  package struct Remark: Equatable, Sendable {
    package enum Label: String, Sendable {
      case note, risk, next, changed
    }

    package var label: Label
    package var text: String
    /// A command or an address, which users copy.
    package var command: String?

    package init(label: Label, text: String, command: String? = nil) {
      (self.label, self.text, self.command) = (label, text, command)
    }
  }

  package let verdict: Assessment.Verdict
  /// The sentence after the verdict.
  package var headline: String
  /// The ongoing faults, the most important first; empty for a working stack.
  package var faults: [Fault] = []
  /// The errors that still occur and that no fault tells, the most important first.
  package var otherErrors: [ErrorList.Entry] = []
  package var story: Story = Story()
  /// What limits the verdict, such as a filter or damaged input.
  package var caveats: [String] = []
  package var remarks: [Remark] = []

  /// The verdict and its summary alone.
  package init(_ assessment: Assessment) {
    (verdict, headline) = (assessment.verdict, assessment.sentence)
  }

  /// `FAULTY`, `RECOVERED`, `HEALTHY` or `UNKNOWN`.
  package var verdictWord: String { verdict.rawValue.uppercased() }
}

extension Assessment {
  /// The summary, or the meaning of the verdict where there is none.
  package var sentence: String { summary.isEmpty ? verdict.meaning : summary }
}

extension ServiceStatus {
  /// `api keeps crashing: 3 restarts, exit status 1`.
  package var sentence: String {
    faultTitle.map { Prose.naming([name], in: $0) }
      ?? "\(name) \(reason.isEmpty ? "is " + state.rawValue : reason)"
  }
}
