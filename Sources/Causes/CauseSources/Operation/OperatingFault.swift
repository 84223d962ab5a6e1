import Basics
import Diagnosis
package import Docker
import Findings
import StackModel

/// A fault that arises while a stack works, without any edit; the raw value is its finding's id.
package enum OperatingFault: String, CaseIterable, Sendable {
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

  /// What the fault means, for `logtriage explain`.
  package var summary: String {
    switch self {
    case .processStopped: "A signal has stopped a process, while the engine lists it as running"
    case .lockHeld: "Sessions of a database wait for a lock that another session holds"
    case .silent: "A service runs, and no longer does the work that it used to log"
    case .requestsWait: "Connections reach a server, which does not accept or read them"
    case .connectionsHeld: "One client holds most of the connections that a server allows"
    case .connectionsUsedUp:
      "A server refuses connections, and it is unknown what the open connections do"
    case .filesLeak: "A program opens files or connections and does not close them"
    case .filesUsedUp: "A program ran out of descriptors, and what it keeps open was not readable"
    case .tasksPileUp: "Processes or threads have piled up to the container's limit"
    case .throttled: "A service that used to keep up now needs more CPU than its limit allows"
    case .memoryGrows: "Each run works for about as long, and is then killed for its memory"
    case .sameInput: "A program crashed amid its work, and now does so at each start"
    case .staleFile: "A program does not start because of a file that an earlier run left"
    case .timeoutsOver: "Requests timed out for a while, and succeed again"
    }
  }

  /// The id of its cause; a fault that a cause file also describes keeps that file's id.
  fileprivate var causeID: String {
    switch self {
    case .filesLeak: "app/descriptor-leak"
    case .tasksPileUp: "docker/pids-limit"
    case .throttled: "docker/cpu-starved"
    case .memoryGrows: "docker/oom-killed"
    case .staleFile: "failure/data-locked"
    case .timeoutsOver: "nginx/upstream-timeout"
    default: rawValue
    }
  }

  fileprivate var failureClass: FailureClass {
    switch self {
    case .processStopped, .requestsWait, .timeoutsOver: .peerUnreachable
    case .lockHeld, .staleFile: .dataLocked
    case .connectionsHeld, .connectionsUsedUp, .filesLeak, .filesUsedUp, .tasksPileUp, .throttled:
      .limitReached
    case .memoryGrows: .outOfMemory
    case .silent, .sameInput: .programBug
    }
  }
}

extension Candidate {
  /// A fault in operation, with the sentence that says what was observed.
  init(
    _ fault: OperatingFault, _ title: String, of service: String, observed: String,
    confidence: Confidence = .confirmed
  ) {
    self.init(
      .reading, link: .sameClass, fault.rawValue, title, service: service, confidence: confidence,
      failureClass: fault.failureClass)
    (cause.id, cause.facts) = (fault.causeID, [observed])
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

extension Stack {
  /// A service and all that it needs, directly or through others, the nearest first.
  package func reach(of service: String) -> [String] {
    var found = [service]
    var index = 0
    while index < min(found.count, 64) {
      found += dependencies(of: found[index]).subtracting(found).sorted()
      index += 1
    }
    return found
  }
}

extension Int {
  /// A number of seconds in words.
  var duration: String {
    self < 120 ? "\(self) s" : self < 7200 ? "\(self / 60) min" : (self / 3600).counting("hour")
  }
}
