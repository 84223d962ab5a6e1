/// Why a service belongs to the incident of another.
package struct ServiceLink: Equatable, Sendable {
  package enum Role: Sendable {
    /// It fails because the other service does.
    case blocked
    /// It is a working server that logs the errors of the other service, its client.
    case witness
    /// It has the same fault: it is a node of the same cluster, or was stopped with the other.
    case member
  }

  package let target: String
  package let role: Role
  /// Whether a dependency, an address, a name in a message or a period backs it.
  let isKnown: Bool

  package init(to target: String, as role: Role, isKnown: Bool) {
    (self.target, self.role, self.isKnown) = (target, role, isKnown)
  }
}
