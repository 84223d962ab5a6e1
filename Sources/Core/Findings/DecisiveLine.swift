/// The log line that best explains the failure of a service.
package struct DecisiveLine: Equatable, Sendable {
  package var service: String
  package var evidence: Evidence
  package var failureClass: FailureClass?
  /// The hosts, ports, paths, settings and so on that it names.
  package var objects: [String]
  /// Other candidate lines of the same log, the most likely first.
  package var also: [Evidence] = []
  /// The service whose fault caused this one.
  package var follows: String?
  /// The lines of the user's files that it is about, the best first.
  package var places: [Place] = []

  package init(
    service: String, evidence: Evidence, failureClass: FailureClass? = nil, objects: [String] = [],
    follows: String? = nil
  ) {
    self.service = service
    self.evidence = evidence
    self.failureClass = failureClass
    self.objects = objects
    self.follows = follows
  }
}
