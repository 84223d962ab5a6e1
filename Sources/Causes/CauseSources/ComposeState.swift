import Diagnosis
package import Findings

/// A state between the files of a compose project and its running containers.
///
/// Facts show such a state directly, so it is not scored. The raw value is the id of its cause or
/// risk, and of its finding.
package enum ComposeState: String, ObservedCause {
  case fileRefused = "compose/file-refused"
  case notStarted = "compose/not-started"
  case profileInactive = "compose/profile-inactive"
  case imageMissing = "compose/image-missing"
  case externalMissing = "compose/external-missing"
  case nameTaken = "compose/name-taken"
  case buildFailed = "compose/build-failed"
  case notRecreated = "compose/not-recreated"
  case dataMountAdded = "compose/data-mount-added"
  case imageOutdated = "compose/image-outdated"
  case orphan = "compose/orphan"
  case jobFailed = "compose/job-failed"
  case changed = "compose/changed"
  case upgraded = "compose/image-upgraded"
  case rebuilt = "compose/packages-updated"
  case checkFails = "compose/health-check-fails"
  case misspelt = "app/name-misspelt"

  package var isPendingEdit: Bool { self == .notRecreated || self == .imageOutdated }

  fileprivate var ground: CauseGround {
    switch self {
    case .fileRefused: .refusedFiles
    case .notRecreated: .pendingEdit
    case .imageOutdated: .oldImage
    case .orphan: .portHolder
    case .changed: .change
    case .upgraded: .upgrade
    case .rebuilt: .rebuild
    case .jobFailed: .failedJob
    case .misspelt: .similarName
    case .checkFails: .healthCheck
    default: .noContainer
    }
  }
}

extension Candidate {
  /// A cause that facts show, with a finding of the same id.
  init(
    _ ground: CauseGround, link: Link?, _ id: String, _ title: String, service: String? = nil,
    confidence: Confidence = .confirmed, failureClass: FailureClass? = nil
  ) {
    self.init(
      ground, link: link,
      FoundCause(
        observed: id, title, service: service, confidence: confidence, failureClass: failureClass))
    cause.supporting = [id]
    finding = Finding(
      id: id, kind: .compose, severity: .error, title: title, subject: service.map(Subject.service))
  }

  /// A state of compose, which is no cause until it has a link.
  init(
    _ state: ComposeState, _ title: String, link: Link? = nil, service: String? = nil,
    confidence: Confidence = .confirmed, failureClass: FailureClass? = nil
  ) {
    self.init(
      state.ground, link: link, state.rawValue, title, service: service, confidence: confidence,
      failureClass: failureClass)
    cause.explanation = state.summary + "."
    // These are inferred, so a report shows the lines that speak for them.
    cause.isComposeState = ![.upgraded, .rebuilt, .misspelt, .checkFails].contains(state)
  }

  /// A state that causes no failure, with the command that ends it.
  init(risk state: ComposeState, of service: String?, _ text: String, command: String? = nil) {
    self.init(state, text, service: service)
    risk = Risk(pending: state.rawValue, text, command: command)
  }

  /// Marks a part of a line of a project file, with a note on it.
  package mutating func mark(_ part: String, in line: Evidence, _ note: String) {
    finding?.samples = [line]
    finding?.title = note
    finding?.values["marked"] = [part]
  }

  /// Rests the cause on a line of a log or of compose's output.
  mutating func quote(_ line: Evidence?) {
    finding?.kind = .log
    finding?.samples = [line].compactMap { $0 }
    error = line.map { line in DecisiveLine(service: cause.service ?? "", evidence: line) }
  }

  /// Takes a remedy that `Remedies` has written for what the source observed.
  mutating func advise(_ advice: Remedy) {
    var own = advice
    own.cause = cause.id
    remedy = own
  }
}
