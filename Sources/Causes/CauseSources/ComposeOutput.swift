import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake

/// Proposes the failure that compose's own output states, while no container shows a later state.
struct ComposeOutput: CauseSource {
  let stack: ObservedStack

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    guard stack.evidence.engine.inspections.isEmpty else { return [] }
    let decisive =
      incidents.compactMap { stack.decisive[$0.root] }
      + stack.decisive.values.sorted { $0.service < $1.service }
    let build = stack.evidence.composeOutput.lazy.compactMap {
      FailedBuild($0.bytes, source: $0.path)
    }
    let stated = stack.evidence.engine.messages
    // One message alone is read as a log.
    let lines =
      stated.values.map { Evidence(source: stated.source, line: $0.line, text: $0.text) }
      + decisive.filter { $0.failureClass == .engine }.map(\.evidence)
    let failure = lines.lazy.compactMap(cause(of:))
    guard var cause = build.first?.cause(decisive: decisive.first) ?? failure.first else {
      return []
    }
    (cause.ground, cause.link) = (build.first == nil ? .composeOutput : .failedBuild, .proof)
    cause.cause.incident = incidents.first?.root
    return [cause]
  }

  private func cause(of line: Evidence) -> Candidate? {
    let words = line.text.split(separator: " ").map { String($0.trimming { "\",:'".contains($0) }) }
    func word(after marks: String...) -> String? {
      zip(words, words.dropFirst()).first { marks.contains($0.0.lowercased()) }?.1
    }
    var cause: Candidate
    switch StartFailure(line.text) {
    case .networkMissing where line.text.contains("external"):
      guard let name = word(after: "network") else { return nil }
      cause = StartObstacles.external(name, isNetwork: true, then: nil)
    case .volumeMissing:
      guard let name = word(after: "volume") else { return nil }
      cause = StartObstacles.external(name, isNetwork: false, then: nil)
    case .imageMissing:
      guard let name = word(after: "for", "reference") ?? words.last else { return nil }
      cause = Candidate(
        .imageMissing, "The image \(name) cannot be pulled", failureClass: .engine)
      cause.advise([
        Remedy.Step(
          "Correct its name and tag under image. If it is private, run docker login; if it is your "
            + "own, build it first")
      ])
      let images = (stack.project?.services ?? []).compactMap(\.image)
      let wanted = ImageReference(name).repository
      if let image = images.first(where: { ImageReference($0.value).repository == wanted }) {
        let written = stack.line(image.origin.line, of: image.origin.file)
        cause.mark(image.value, in: written, "the registry lacks this image, or needs a login")
        return cause
      }
    default: return nil
    }
    cause.quote(line)
    return cause
  }
}
