import Basics
import Findings

/// Chooses the error among the lines of a failed build step, where no wording is known.
struct StepOutput {
  /// Without the tools' summaries.
  let lines: [Evidence]

  /// An error far above the end did not stop the step.
  private static let maxLabelledLines = 200
  private static let maxComplainingLines = 40
  private static let labels = [
    "error:", "Error:", "ERROR:", "Exception:", "[ERROR]", "error[", ": error ", "- error ", "ERR_",
    "fatal:", "not found:",
  ]
  private static let complaints = [
    "error", "err!", "fatal", "fail", "cannot", "unable", "not found", "no such", "denied",
    "could not", "can't", "invalid", "must ", "missing",
  ]
  /// A line that has only these announces or counts errors, and states none.
  private static let generalWords: Set<String> = [
    "error", "errors", "err", "build", "failed", "failure", "compile", "compilation", "with",
    "during",
    "occurred", "exception", "npm", "info", "type", "found", "because", "webpack", "exit", "exited",
    "code",
  ]

  /// The first line that is labelled as an error, since the later ones follow from it; else the last complaint.
  var error: Evidence? {
    let labelled = lines.suffix(Self.maxLabelledLines).first { line in
      Self.labels.contains(where: line.text.containsBytes) && Self.isStatement(line.text)
    }
    let marked = lines.suffix(Self.maxComplainingLines).filter { line in
      Self.complaints.contains(where: line.text.lowercased().containsBytes)
        && Self.isStatement(line.text)
    }
    // npm repeats its mark on each line of its advice, so its first one is the error.
    let last = marked.last { line in !line.text.hasPrefix("npm ") && !line.text.contains("gyp ERR!")
    }
    return labelled ?? last ?? marked.first
  }

  /// The line below a heading that announces the reason, or else the last line with words.
  var last: Evidence? {
    lines.drop { line in !line.text.hasSuffix("went wrong:") }.dropFirst().first
      ?? lines.last { line in line.text.contains(where: \.isLetter) }
  }

  private static func isStatement(_ text: String) -> Bool {
    let words = text.lowercased().split { character in !character.isLetter }
    return text.contains(" ") && !text.hasSuffix(" errors:")
      && !["at ", "except ", "raise "].contains(where: text.hasPrefix)
      && words.contains { word in word.count > 2 && !generalWords.contains(String(word)) }
  }
}
