import Diagnosis
import Findings

/// A state between the files of a compose project and its running containers.
///
/// Facts show such a state directly, so it is not scored. The raw value is the id of its cause or
/// risk, and of its finding.
package enum ComposeState: String, CaseIterable, Sendable {
  case fileRefused = "compose/file-refused"
  case notStarted = "compose/not-started"
  case profileInactive = "compose/profile-inactive"
  case imageMissing = "compose/image-missing"
  case externalMissing = "compose/external-missing"
  case nameTaken = "compose/name-taken"
  case buildFailed = "compose/build-failed"
  case notRecreated = "compose/not-recreated"
  case imageOutdated = "compose/image-outdated"
  case orphan = "compose/orphan"
  case jobFailed = "compose/job-failed"

  /// What the state means, for `logtriage explain`.
  package var summary: String {
    switch self {
    case .fileRefused: "Compose refuses the project's files, so it starts and changes nothing"
    case .notStarted: "The project, or a service of it, has no container"
    case .profileInactive: "A service is started only with a profile that is not active"
    case .imageMissing: "The engine does not have an image and cannot pull it"
    case .externalMissing: "A network or volume that the file declares external does not exist"
    case .nameTaken: "Another container has the name that container_name asks for"
    case .buildFailed: "A step of a Dockerfile failed, or the build lacks its files"
    case .notRecreated: "The files were edited, and the container still has the old settings"
    case .imageOutdated: "A container runs an image that is older than its source files"
    case .orphan: "A container belongs to a service that the files no longer have"
    case .jobFailed: "A service that others wait for ended with an error"
    }
  }
}

/// A cause that facts show, with the finding that it rests on and its remedy.
struct ObservedCause {
  var cause: CauseScore
  var finding: Finding
  var remedy: Remedy?

  init(
    _ id: String, _ title: String, service: String? = nil, confidence: Confidence = .confirmed,
    failureClass: FailureClass? = nil
  ) {
    cause = CauseScore(
      observed: id, title, service: service, confidence: confidence, failureClass: failureClass)
    cause.supporting = [id]
    finding = Finding(
      id: id, kind: .compose, severity: .error, title: title, subject: service.map(Subject.service))
  }

  init(
    _ state: ComposeState, _ title: String, service: String? = nil,
    confidence: Confidence = .confirmed, failureClass: FailureClass? = nil
  ) {
    self.init(
      state.rawValue, title, service: service, confidence: confidence, failureClass: failureClass)
    cause.explanation = state.summary + "."
    cause.isComposeState = true
  }

  /// Marks a part of a line of a project file, with a note on it.
  mutating func mark(_ part: String, in line: Evidence, _ note: String) {
    (finding.samples, finding.title, finding.values["marked"]) = ([line], note, [part])
  }

  /// Sets steps that a person takes; the first one is the remedy's title.
  mutating func advise(_ steps: [Remedy.Step], danger: String? = nil) {
    remedy = Remedy(cause: cause.id, title: steps.first?.action ?? "", danger: danger, steps: steps)
  }
}

extension ExplainedStack {
  /// Puts a cause first in the incident of its service, unless the user ignores it.
  mutating func lead(
    with observed: ObservedCause, _ ignored: IgnoreList,
    replacing isReplaced: (CauseScore) -> Bool = { _ in true }
  ) {
    guard !ignored.covers(observed.finding) else { return }
    var cause = observed.cause
    cause.incident =
      cause.incident
      ?? diagnosis.incidents.first { ([$0.root] + $0.affected).contains(cause.service ?? "") }?
      .root
    findings.append(observed.finding)
    diagnosis.lead(with: cause, observed.remedy.map(Repair.stated), replacing: isReplaced)
  }

  /// Lists a state that causes no failure before the other risks, unless the user ignores it.
  mutating func note(
    _ state: ComposeState, of service: String?, _ text: String, command: String?,
    _ ignored: IgnoreList
  ) {
    let finding = Finding(
      id: state.rawValue, kind: .compose, severity: .warning, title: text,
      subject: service.map(Subject.service))
    guard !ignored.covers(finding) else { return }
    diagnosis.risks.insert(
      Risk(pending: state.rawValue, text, command: command),
      at: diagnosis.risks.count(where: \.isPending))
  }
}
