import Basics
import Builds
import ComposeFile
package import Findings
package import StackModel

/// A failed build beside the project: its service, its error, the instruction, and the reason.
package struct BuildDiagnosis {
  /// The service whose Dockerfile has the failed step; nil without such a Dockerfile.
  package private(set) var service: String?
  package private(set) var error: Evidence?
  /// The failed instruction, and the line of the reason if that is another.
  package private(set) var places: [Place] = []
  package private(set) var mismatch: FileMismatch?
  package private(set) var correction: FileCorrection?

  package init(
    _ failure: FailedBuild, in stack: Stack,
    dependencies: (_ service: String) -> [FailingProcess.Dependency] = { _ in [] }
  ) {
    let errors = failure.errors
    error = failure.error(among: errors)
    let names =
      stack.files.standaloneBuilds.keys.sorted()
      + failure.candidates(among: stack.services.map(\.name))
    for name in names where service == nil {
      if let build = stack.build(of: name), let step = failure.step(in: build) {
        var process = FailingProcess(step, of: build, in: stack)
        process.dependencies = dependencies(name)
        service = name
        mismatch = errors.first.flatMap { first in process.mismatch(for: first, among: errors) }
        let isMarked = mismatch?.place.map { place in
          place.file == build.options.dockerfile && step.instruction.lines.contains(place.line)
        }
        if isMarked != true, let image = process.image { places = [image.place(of: step)] }
      } else if [.target, .buildFile].contains(errors.first?.kind),
        let proven = ProvenMismatches(of: name, in: stack).ofBuild
      {
        service = name
        mismatch = proven
      }
    }
    if let place = mismatch?.place { places.append(place) }
    if places.isEmpty, let quoted = failure.quoted, let line = quoted.line {
      places = [
        Place(
          file: quoted.source, line: line, text: quoted.text, marked: "", note: "", isWrong: true)
      ]
    }
    let advice = errors.isEmpty ? failure.generalAdvice : errors.first?.fix
    correction = mismatch?.correction ?? advice.map(FileCorrection.init)
  }
}
