/// One fault of a stack: the service where it begins, and the services that fail because of it.
package struct Incident: Equatable, Sendable {
  /// The failing service that depends on no other failing service.
  package var root: String
  /// The services that the root blocks, sorted by name.
  package var affected: [String]
  package var since: Timestamp?
  /// The server that the errors of several members are about, although it shows no fault itself.
  package var server: String?
  /// The failed requests that belong to it.
  package var outage: Outage?

  package init(root: String, affected: [String] = [], since: Timestamp? = nil) {
    self.root = root
    self.affected = affected
    self.since = since
  }
}
