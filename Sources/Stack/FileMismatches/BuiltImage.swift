import Builds
import Findings
import StackModel

/// An image with the text of its Dockerfile, and the edits that several mismatches share.
struct BuiltImage {
  let state: ImageState
  let dockerfile: SourceText
  let ignoreText: SourceText?

  init?(_ state: ImageState, in stack: Stack) {
    guard let dockerfile = stack.text(of: state.build.options.dockerfile) else { return nil }
    self.state = state
    self.dockerfile = dockerfile
    ignoreText = state.build.ignoreFile.flatMap { file in stack.text(of: file.path) }
  }

  var build: Build { state.build }

  /// The `FROM` that names the base image.
  var from: Step { state.steps.first ?? state.stage.steps[0] }

  /// The steps of its own stage so far.
  var ownSteps: [Step] { state.steps.filter { step in step.stage == state.stage.index } }

  func command(of step: Step?) -> WrittenCommand? {
    step.map { step in WrittenCommand(step, in: dockerfile) }
  }

  func place(of step: Step, marking word: String = "") -> Place {
    dockerfile.place(step.instruction.lines, marking: word)
  }

  func replacing(_ word: String, with new: String, in step: Step) -> SourceText? {
    dockerfile.replacing(word, with: new, in: step.instruction.lines)
  }

  func inserting(_ lines: [String], after step: Step?) -> SourceText? {
    step.map { step in dockerfile.inserting(lines, after: step.instruction.lines.upperBound) }
  }

  /// Adds lines after the last step that brings files, or else as early as the folder is set.
  func insertingAfterFiles(_ lines: [String]) -> SourceText? {
    inserting(
      lines,
      after: ownSteps.last { step in ["FROM", "WORKDIR", "COPY", "ADD"].contains(step.keyword) })
  }

  /// Adds a `RUN` as root after a step, or before the `USER` that has given up root by then.
  func insertingAsRoot(_ command: String, after step: Step?) -> SourceText? {
    let settingsAfter = state.steps.dropFirst().map(\.process) + [state.process]
    let last = zip(state.steps, settingsAfter).filter { candidate, settings in
      candidate.line <= step?.line ?? 0 && !settings.isUnprivileged
    }.last
    return inserting(["RUN " + command], after: last?.0)
  }
}
