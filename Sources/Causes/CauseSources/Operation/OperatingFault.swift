import Basics
package import Diagnosis
package import Docker
import Findings

/// A fault that arises while a stack works, without any edit; the raw value is its finding's id.
package enum OperatingFault: String, ObservedCause {
  case processStopped = "reading/process-stopped"
  case lockHeld = "reading/lock-held"
  case silent = "reading/fallen-silent"
  case requestsWait = "reading/requests-wait"
  case connectionsHeld = "reading/connections-held"
  case connectionsUsedUp = "reading/connections-used-up"
  case filesLeak = "reading/files-leak"
  case filesUsedUp = "reading/files-used-up"
  case tasksPileUp = "reading/processes-pile-up"
  case throttled = "reading/throttled"
  case memoryGrows = "reading/memory-grows"
  case sameInput = "reading/crash-at-same-input"
  case staleFile = "reading/stale-pid-file"
  case timeoutsOver = "reading/timeouts-over"
}

extension Candidate {
  /// A fault in operation, with the sentence that says what was observed.
  init(
    _ fault: OperatingFault, _ title: String, of service: String, observed: String,
    confidence: Confidence = .confirmed
  ) {
    self.init(
      .reading, link: .known, fault.rawValue, title, service: service, confidence: confidence,
      failureClass: fault["class"].flatMap(FailureClass.init(rawValue:)))
    (cause.id, cause.facts) = (fault["cause"] ?? fault.rawValue, [observed])
    finding?.kind = .container
    finding?.title = observed
  }
}

/// A running container with what was measured in it.
package struct MeasuredContainer {
  package let container: ContainerInspection
  package let reading: ContainerReading

  package var name: String { container.service }

  package static func all(in engine: EngineRecords) -> [MeasuredContainer] {
    engine.checked.compactMap { container, check in
      check.reading.map { MeasuredContainer(container: container, reading: $0) }
    }.sorted { $0.container.name < $1.container.name }
  }
}

extension Int {
  /// A number of seconds in words.
  var duration: String {
    self < 120 ? "\(self) s" : self < 7200 ? "\(self / 60) min" : (self / 3600).counting("hour")
  }
}

extension FoundCause {
  /// Whether a reading of a running container shows it.
  package var isMeasured: Bool { supporting.contains { id in OperatingFault(rawValue: id) != nil } }
}
