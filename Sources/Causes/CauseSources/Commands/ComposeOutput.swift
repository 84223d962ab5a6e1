import Basics
import ComposeFile
import Diagnosis
import Docker
import FileMismatches
import Findings
import Intake
import Remedies
import StackModel

/// Proposes the failure that compose's own output states, while no container shows a later state.
struct ComposeOutput: CauseSource {
  let stack: ObservedStack

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    guard stack.evidence.engine.inspections.isEmpty, stack.evidence.failedBuild == nil else {
      return []
    }
    let decisive =
      roots.compactMap { stack.decisive[$0] }
      + stack.decisive.values.sorted { $0.service < $1.service }

    let lines =
      CommandOutput(stack: stack).lines.map(\.evidence)
      + decisive.filter { $0.failureClass == .engine }.map(\.evidence)
    guard var candidate = lines.firstResult(ofRefusedStart) ?? lines.firstResult(candidate(of:))
    else { return [] }
    if candidate.link == nil { (candidate.ground, candidate.link) = (.composeOutput, .known) }
    (candidate.provesFault, candidate.cause.incident) = (true, roots.first)
    return [candidate]
  }

  /// The line of the project's files for which the engine has refused a container.
  private func ofRefusedStart(_ line: Evidence) -> Candidate? {
    let container = EngineMessage.list(output: Array(line.text.utf8)).first?.name ?? ""
    let service = ContainerServices.service(of: container, in: stack.project)
    return StartDiagnosis(line, of: service, in: stack.model, dependencies: stack.dependencies).map
    { found in
      stack.candidate(of: found.mismatch, in: found.service, quoting: line)
    }
  }

  private func externalPlaces(of name: String) -> [Place] {
    let origins = stack.project?.externalResources(named: name).compactMap { resource in
      resource.node["external"]?.origin
    }
    return (origins ?? []).map { origin in
      Place(
        file: origin.file, line: origin.line, text: stack.line(at: origin).text, marked: "external",
        note: "", isWrong: false)
    }
  }

  private func candidate(of line: Evidence) -> Candidate? {
    let words = line.text.split(separator: " ").map { String($0.trimming { "\",:'".contains($0) }) }
    func word(after marks: String...) -> String? {
      zip(words, words.dropFirst()).first { marks.contains($0.0.lowercased()) }?.1
    }
    var candidate: Candidate
    switch StartFailure(line.text) {
    case .networkMissing where line.text.contains("external"):
      guard let name = word(after: "network") else { return nil }
      candidate = stack.missingExternal(name, isNetwork: true, thenStarts: false)
      candidate.cause.places = externalPlaces(of: name)
    case .volumeMissing:
      guard let name = word(after: "volume") else { return nil }
      candidate = stack.missingExternal(name, isNetwork: false, thenStarts: false)
      candidate.cause.places = externalPlaces(of: name)
    case .imageMissing:
      guard let name = word(after: "for", "reference") ?? words.last else { return nil }
      candidate = Candidate(
        .imageMissing, "The image \(name) cannot be pulled", failureClass: .engine)
      candidate.advise(stack.advice.correctPulledImage)
      candidate.hasGeneralAdvice = true
      // `docker run` takes any stray word for the image, and Compose builds what it cannot pull.
      guard let project = stack.project else {
        if line.text.hasPrefix("docker: ") { return nil }
        break
      }
      let images = project.services.filter { $0.build == nil }.compactMap(\.image)
      let wanted = ImageReference(name).repository
      guard let image = images.first(where: { ImageReference($0.value).repository == wanted })
      else { return nil }
      candidate.mark(
        image.value, in: stack.line(at: image.origin),
        "the registry does not have this image, or requires a login")
      return candidate
    default: return nil
    }
    candidate.quote(line)
    return candidate
  }
}
