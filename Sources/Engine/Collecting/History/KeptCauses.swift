import CauseSources
import Diagnosis
import Findings
import Intake

/// Decides what the history keeps of the cause that a report gives for a present fault.
struct KeptCauses {
  let findings: [Finding]
  let workspace: Workspace?

  private static let maxRestartSeconds: Double = 5

  func keep(
    _ cause: FoundCause, headline: String, of incident: Incident, in sighting: inout Sighting
  ) {
    if cause.id == "docker/service-stopped", wasKilled(incident.root) {
      sighting.fact = Sighting.Fact(id: cause.id, text: "\(incident.root) was killed")
      sighting.first = min(sighting.first, incident.since ?? sighting.first)
      return
    }
    let state =
      findingIDs(of: incident.root).contains("container/paused") ? "paused" : "not running"
    let stop = Sighting.Fact(id: cause.id, text: "\(incident.root) was \(state)")
    // A deployment starts its service again at once, so only a longer stop explains failures.
    let age = incident.since.map(sighting.last.seconds(since:)) ?? .infinity
    if stop.isAboutStop, age > Self.maxRestartSeconds {
      sighting.loggedCause = stop
      return
    }
    // The class of an error adds nothing to the log of the front, which has the error itself.
    let isPlain =
      cause.isLastResort && (cause.isMereChange || incident.outage?.front == incident.root)
    guard !isPlain, !isAboutRepair(cause, of: incident) else { return }
    // A change is kept by itself, and the error says more than that it followed.
    if cause.isMereChange {
      sighting.isChangeBlamed = true
      return
    }
    var fact = Sighting.Fact(id: cause.id, text: headline)
    fact.service = cause.service
    guard !cause.isLastResort, isObserved(cause) else {
      if cause.failureClass?.isAboutPeer != true { sighting.loggedCause = fact }
      return
    }
    sighting.fact = fact
    if incident.outage == nil, let since = incident.since {
      sighting.first = min(sighting.first, since)
    }
  }

  private func findingIDs(of service: String) -> Set<String> {
    Set(findings.filter { finding in finding.service == service }.map(\.id))
  }

  /// Whether SIGKILL ended a service without a request to stop, which a deployment would have sent.
  private func wasKilled(_ service: String) -> Bool {
    let ids = findingIDs(of: service)
    return ids.contains("container/killed-137-not-oom") && !ids.contains("container/stop-timeout")
  }

  /// Whether a cause rests on a file that was saved after the fault began.
  ///
  /// That a container still lacks such an edit is the next step of the repair, and explains nothing.
  private func isAboutRepair(_ cause: FoundCause, of incident: Incident) -> Bool {
    guard let since = incident.since else { return false }
    let services = workspace?.services ?? [:]
    let files =
      cause.isPendingEdit
      ? services[cause.service ?? incident.root]?.files ?? []
      : services.values.flatMap(\.files).filter { file in
        !cause.isMeasured && cause.places.contains { place in place.file == file.path }
      }
    return files.contains { file in file.saved > since }
  }

  /// Whether a cause rests on a reading, an API or the files, which a later analysis cannot ask again.
  private func isObserved(_ cause: FoundCause) -> Bool {
    let isOfState = findings.contains { finding in
      cause.supporting.contains(finding.id) && [.api, .compose].contains(finding.kind)
    }
    // A process that the kernel kills cannot log that.
    let isKilled = cause.id == "docker/oom-killed"
    return isOfState || isKilled || cause.isMeasured || cause.mismatch != nil
      || !cause.places.isEmpty
  }
}

extension FoundCause {
  fileprivate var isPendingEdit: Bool { ComposeState(rawValue: id)?.isPendingEdit == true }
}
