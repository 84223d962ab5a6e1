import Basics
import BuiltInPatterns
import ComposeFile
package import Diagnosis
import Docker
package import Findings
import Health
import Intake
import Remedies
import StackModel

/// Proposes a new image as the cause of a failure that began with it.
package struct UpgradedImages: CauseSource {
  let stack: ObservedStack

  package init(stack: ObservedStack) { self.stack = stack }

  package func candidates(for error: IncidentError) -> [Candidate] {
    guard error.isFirst, error.line?.places.first?.replacement == nil else { return [] }
    // A client logs what its upgraded server no longer accepts.
    let mayBeServerUpgrade = [.protocolMismatch, .dataVersion].contains(error.failureClass)
    let servers = mayBeServerUpgrade ? stack.model.dependencies(of: error.root).sorted() : []
    return [([error.root] + servers).firstResult { candidate(of: $0, for: error) }].compactMap(
      \.self)
  }

  private func candidate(of service: String, for error: IncidentError) -> Candidate? {
    guard let update = stack.update(of: service), let image = update.image,
      let facts = ChangeFacts(update, beside: error, in: stack),
      case .linked(let link) = ChangeTable.row(for: facts).relation
    else { return nil }
    // The table has seen that another version can fail in this way.
    let isKnown =
      image.from != nil && error.failureClass != nil || error.failureClass == .settingInvalid
    var candidate = Candidate(
      .upgraded, "", link: isKnown ? .known : link, service: service, confidence: .likely,
      failureClass: error.failureClass)
    describe(update, in: &candidate, as: service == error.root ? facts : nil)
    candidate.cause.last = stack.lastError(of: service)
    candidate.cause.imageNote =
      image.from != nil
      ? "this tag now points to a different version" : "this image is newer than the service"
    candidate.cause.objects = error.line?.objects ?? []
    candidate.quote(error.line?.evidence)
    let setting = error.line?.places.first { $0.isWrong }?.location
    candidate.advise(advice(on: image, of: service, adapting: setting))
    return candidate
  }

  /// Gives a cause the versions of an image, the time of its arrival and the address of its releases.
  ///
  /// With the `facts` of the service's own failure, the cause may be confirmed.
  func describe(_ update: Update, in candidate: inout Candidate, as facts: ChangeFacts?) {
    guard let image = update.image else { return }
    let arrival =
      update.arrived.map { time in "The image arrived \(stack.phrase(for: time))." }
      ?? update.since.map { time in "It was deployed \(stack.phrase(for: time))." }
    var sentences = [arrival].compactMap(\.self)
    if let from = image.from {
      let versions =
        from == image.to ? "to another build of \(from)" : "from \(from) to \(image.to)"
      candidate.cause.title = "The update \(versions) broke it"
      if let facts, facts.hasFailingWorkWorked || facts.hasCrashed && image.hasFormerRun {
        candidate.cause.title = "\(update.service) \(facts.state) since its update \(versions)"
        candidate.cause.confidence = .confirmed
      }
    } else {
      candidate.cause.title = "The present image (\(image.to)) is the cause"
      sentences.append("Only the present version is known.")
    }
    let container = stack.container(of: update.service)
    let name = container?.image ?? stack.project?[service: update.service]?.image?.value
    if let name, let repository = SourceRepository(image: name, labels: container?.labels ?? [:]) {
      sentences.append("Release notes: \(repository.releases)")
    }
    candidate.cause.facts += [sentences.joined(separator: " ")].filter { text in !text.isEmpty }
  }

  func advice(on image: Update.Image?, of service: String, adapting setting: String?) -> Remedy {
    stack.advice.adapt(
      setting, from: image?.from, pin: image?.pin,
      mayHaveData: stack.mayHoldData(service))
  }

  /// A sentence for an unknown option beside a tag that moves, where nothing proves an upgrade.
  package func suspicion(about line: DecisiveLine) -> String? {
    let text = line.evidence.text.lowercased()
    let phrases = ["unknown", "unrecogni", "not found", "no longer", "removed", "not defined"]
    let known = stack.workspace?.services[line.service]
    let isEdited = (known?.files ?? []).contains { $0.saved > known?.imageTime ?? $0.saved }
    let namesSetting = ["option", "flag", "setting", "parameter", "directive"].contains { word in
      text.contains(word)
    }
    guard line.failureClass == .settingInvalid || line.failureClass == nil && namesSetting,
      line.places.first?.replacement == nil,
      phrases.contains(where: { text.contains($0) }),
      let service = stack.project?[service: line.service], service.build == nil,
      let image = service.image.map({ ImageReference($0.value) }), !image.hasDigest,
      image.tag?.contains(where: \.isNumber) != true,
      !isEdited
    else { return nil }
    return "If this setting worked before, the tag \(image.tag ?? "latest") has moved to a version "
      + "without it. Adapt the setting, or back up the data and pin the former version."
  }
}
