/// One fault of a stack: the service where it begins, and the services that fail because of it.
package struct Incident: Equatable, Sendable {
  /// What happens to the work; the raw values appear in the JSON report.
  package enum Kind: String, Sendable {
    /// Work fails, or clients give up waiting.
    case failed
    /// Work takes many times its usual duration.
    case slow
    /// Work arrives, and is not finished.
    case stalled
    /// The service does not run.
    case down
  }

  package var kind: Kind = .failed
  /// The failing service that depends on no other failing service.
  package var root: String
  /// The services that the root blocks, sorted by name.
  package var affected: [String]
  package var since: Timestamp?
  /// Nil while it goes on, and in a log without times.
  package var until: Timestamp?
  /// The server that the errors of several members are about, although it shows no fault itself.
  package var server: String?
  /// Its period and its size, where the work or a series of errors shows them.
  package var outage: Outage?

  package init(root: String, affected: [String] = [], since: Timestamp? = nil) {
    self.root = root
    self.affected = affected
    self.since = since
  }

  /// Takes its kind and its times from a period.
  package mutating func setPeriod(_ outage: Outage) {
    (self.outage, kind, since) = (outage, outage.kind, outage.first ?? since)
    until = outage.status == .ongoing ? nil : outage.last
  }
}
