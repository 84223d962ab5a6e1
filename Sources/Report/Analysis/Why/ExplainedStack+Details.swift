import Intake
import CauseSources
import ComposeFile
import Diagnosis
import Findings
import Health
import Places
import StackModel

extension ExplainedStack {
  /// Marks the address of a health check whose service does not have that path.
  private mutating func markRefusedHealthChecks(of stack: ObservedStack, _ places: ServicePlaces) {
    for (index, cause) in diagnosis.causes.enumerated()
    where cause.id == "docker/healthcheck-broken" && cause.places.isEmpty {
      guard let name = cause.service,
        let refusal = stack.findings.finding(
          "container/healthcheck-http-error", about: .service(name)),
        refusal.samples.contains(where: { line in line.text.contains(" 404") })
      else { continue }
      diagnosis.entries[index].score.places = places.keys(of: name).healthCheckAddress(
        "\(name) answers this with 404")
    }
  }

  /// Adds what the compose files say about each cause: the key that it depends on.
  mutating func addDetails(of stack: ObservedStack, _ places: ServicePlaces) {
    markRefusedHealthChecks(of: stack, places)
    let explained = Set(diagnosis.causes.filter { $0.confidence > .possible }.map(\.incident))
    for (position, line) in decisive.enumerated().prefix(ServicePlaces.maxServices)
    where !explained.contains(line.service) && line.follows == nil {
      guard UpgradedImages(stack: stack).suspicion(about: line) != nil else { continue }
      decisive[position].places += places.keys(of: line.service)
        .image("a pull may have brought a version without that option")
    }
    for (index, cause) in diagnosis.causes.enumerated()
    where cause.confidence > .possible && cause.places.isEmpty {
      guard let position = decisive.firstIndex(where: { $0.id == cause.error }) else {
        continue
      }
      if cause.failureClass == .outOfMemory, let server = cause.service, server != cause.incident,
        decisive[position].places.first?.isWrong == false
      {
        decisive[position].places[0].note = OperatingCauses(stack: stack).note(onLimitOf: server)
      }
      // The setting that names a folder is right if only the data in it is wrong.
      if cause.failureClass?.persistence == .stored, cause.failureClass != .clusterMembership {
        decisive[position].places.removeAll { !$0.isWrong }
      }
      let (line, name) = (decisive[position], cause.service ?? decisive[position].service)
      if let note = cause.imageNote {
        decisive[position].places =
          line.places.filter(\.isWrong) + places.keys(of: name).image(note)
      } else if cause.isComposeState {
        continue
      } else if let suspicion = UpgradedImages(stack: stack).suspicion(about: line) {
        diagnosis.entries[index].score.facts.append(suspicion)
        decisive[position].places += places.keys(of: line.service).image(
          "this tag does not pin a version")
      } else if line.places.isEmpty, cause.group != .weaviate {
        let complaint = Complaint(line.evidence.text, failureClass: cause.failureClass)
        // The output of compose may be about any service.
        let names = name == ServiceTimeline.composeName ? stack.model.services.map(\.name) : [name]
        let found = names.prefix(ServicePlaces.maxServices).compactMap {
          places.keys(of: $0).place(of: complaint)
        }
        if found.count == 1 { decisive[position].places = found }
      }
    }
  }
}
