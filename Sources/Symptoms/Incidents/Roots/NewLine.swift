import Findings
import Health

/// A kind of error or warning that came with a period, and is rare while the stack works.
struct NewLine {
  let service: Service
  let symptom: Symptom
  let evidence: Evidence
  /// Whether it ends with the server error that its writer was given.
  let relaysFailure: Bool
  /// Whether it only says that another service did not respond, or failed.
  let isAboutConnection: Bool

  /// A client that knows the reason of a server error writes it behind the status.
  private static let endLength = 80

  init(_ symptom: Symptom, of service: Service, evidence: Evidence) {
    (self.service, self.symptom, self.evidence) = (service, symptom, evidence)
    let (isUnknown, text) = (symptom.failureClass == nil, symptom.text)
    let ending = String(evidence.text.suffix(Self.endLength))
    relaysFailure = isUnknown && !service.isProxy && WorkSign.upstreamError.isIn(ending)
    isAboutConnection =
      symptom.isAboutPeer || relaysFailure || isUnknown && WorkSign.noAnswer.isIn(text)
      || service.isProxy && (isUnknown || !symptom.peers.isEmpty || text.contains("upstream"))
  }

  var name: String { service.name }

  var decisive: DecisiveLine {
    DecisiveLine(service: name, evidence: evidence, failureClass: symptom.failureClass)
  }

  /// Whether it came for more than a moment, unlike the errors of a stop.
  var lasts: Bool { symptom.last.seconds(since: symptom.first) ?? 0 > HealthPolicy.sameEvent }

  /// Whether it is known as harmless, and came too seldom to be more than that.
  var isAside: Bool { symptom.isRoutine && !symptom.isSeries }

  /// Whether a working server logs it about a client that it turns away.
  var blamesClient: Bool {
    symptom.isAboutClient
      && (service.timeline.isStore || !symptom.isException && service.activity.requests == 0)
  }

  /// Whether another service logs it about as often, with words of its own around it.
  func isRepeated(by other: NewLine) -> Bool {
    symptom.isSeries && other.service !== service && !service.logsRequests && !symptom.isException
      && abs(other.symptom.count - symptom.count) < HealthPolicy.minRepeats
      && !other.symptom.phrases.isDisjoint(with: symptom.phrases)
  }
}
