import Basics
import ComposeFile
import Diagnosis
import Findings
import Health
import Interpretation
import Remedies
import StackModel

/// Proposes another version of an image, where an error states it or lies in the image's own code.
struct ImageVersions: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line, var candidate = stated(in: line) ?? bug(at: line, error) else {
      return []
    }
    candidate.cause.objects = line.objects
    candidate.quote(line.evidence)
    return [candidate]
  }

  private func stated(in line: DecisiveLine) -> Candidate? {
    guard let versions = StatedVersions(in: line.evidence.text) else { return nil }
    let tagged = stack.model.services.filter { service in
      guard let image = stack.publishedImage(of: service.name), versions.isRunning(image) else {
        return false
      }
      return service.name == line.service || versions.words.contains { $0.hasPrefix(image.name) }
    }
    // Without a tag that has it, the version may be that of a library, a format or another service.
    let name = tagged.first?.name ?? line.service
    let isImageAtFault =
      !tagged.isEmpty || versions.isOfData && stack.model.service(named: name)?.build == nil
    let kind: FailureClass = versions.isOfData ? .dataVersion : .protocolMismatch
    let title =
      "The version is \(versions.running), and "
      + (versions.isOfData ? "the data is of \(versions.needed)" : "\(versions.needed) is needed")
    var candidate = Candidate(
      .imageVersion, link: .known, FailureID.of(kind), title, service: name, confidence: .likely,
      failureClass: kind)
    candidate.hasGeneralAdvice = tagged.isEmpty
    if isImageAtFault {
      candidate.cause.imageNote = "this is too \(versions.needsNewer ? "old" : "new")"
    }
    candidate.advise(
      stack.advice.change(
        isImageAtFault ? "image:" : "the image or package that has \(versions.running)",
        to: versions.needed,
        isNewer: versions.needsNewer, isOfData: versions.isOfData))
    return candidate
  }

  private func bug(at line: DecisiveLine, _ error: IncidentError) -> Candidate? {
    let trace = stack.trace(of: line)
    let isBug =
      trace?.isMistakeInCode == true || FailedImport(line.evidence.text)?.member != nil
      || stack.findings.finding(FailureID.of(.programBug), about: .service(line.service)) != nil
    guard isBug, stack.failing.contains(line.service), stack.isRaisedInPublishedImage(line),
      error.failureClass?.mayLieInSource != false, line.places.first?.isWrong != true
    else { return nil }
    var candidate = Candidate(
      .imageVersion, link: .restatement, FailureID.of(.programBug),
      "The error is in the code of the published image",
      service: line.service, confidence: .likely, failureClass: .programBug)
    candidate.cause.isLastResort = true
    candidate.hasGeneralAdvice = true
    candidate.cause.imageNote = "the error is in the code of this image"
    candidate.advise(
      stack.advice.replaceFaultyImage(
        isPinned: stack.publishedImage(of: line.service)?.version != nil))
    return candidate
  }
}

extension ObservedStack {
  /// The image of a service, unless the project builds it.
  func publishedImage(of name: String) -> ImageReference? {
    guard let service = model.service(named: name), service.build == nil else { return nil }
    return service.image.map { ImageReference($0.value) }
  }

  /// Whether an error was raised in a published image, and not in code that is mounted into it.
  func isRaisedInPublishedImage(_ line: DecisiveLine) -> Bool {
    guard publishedImage(of: line.service) != nil, let service = model.service(named: line.service)
    else { return false }
    guard let frames = trace(of: line)?.frames else { return service.commandWords.isEmpty }
    return frames.allSatisfy { frame in
      frame.path.hasPrefix("/")
        ? service.mount(holding: frame.path)?.kind != .bind : service.commandWords.isEmpty
    }
  }
}
