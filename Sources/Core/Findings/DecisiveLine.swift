/// One error of a service, by the line that states it.
package struct DecisiveLine: Equatable, Identifiable, Sendable {
  /// Tells the errors of one report apart, also after redaction.
  package let id: Int
  package var service: String
  package var evidence: Evidence
  package var failureClass: FailureClass?
  /// The hosts, ports, paths, settings and so on that it names.
  package var objects: [String]
  /// Further lines of the same error; in a report, also the next errors of its service.
  package var also: [Evidence] = []
  /// The ids of the signatures that match its record, at whichever line.
  package var signatures: [String] = []
  /// The service whose fault caused this one.
  package var follows: String?
  /// The lines of the user's files that it is about, the best first.
  package var places: [Place] = []

  package init(
    service: String, evidence: Evidence, failureClass: FailureClass? = nil, objects: [String] = [],
    follows: String? = nil
  ) {
    id = evidence.hashValue
    self.service = service
    self.evidence = evidence
    self.failureClass = failureClass
    self.objects = objects
    self.follows = follows
  }
}
