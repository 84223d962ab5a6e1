import BuiltInPatterns
import Findings

/// What a finding can show about a failure.
enum FindingRole: String {
  /// How the stack is set up. By itself that is a risk, whether the files or the engine state it.
  case setting
  /// That a container runs or has ended, and not why.
  case state
  /// How something fails, which can link a cause to an incident.
  case sign
  /// A look at the running stack that shows a failure, even if no service complains.
  case proof

  /// The findings of the engine whose level does not give their role; an error is a proof.
  fileprivate static let ofContainer: [String: FindingRole] = [setting, state, proof].reduce(
    into: [:]) { roles, role in
      for id in BuiltInPatterns.words("role/" + role.rawValue) { roles[id] = role }
    }
}

extension Finding {
  var role: FindingRole {
    switch kind {
    case .compose: .setting
    case .api: .proof
    case .log: FindingRole.ofContainer[id] ?? .sign
    case .container: FindingRole.ofContainer[id] ?? (severity == .error ? .proof : .sign)
    }
  }

  /// Whether it shows how something fails.
  var isSymptom: Bool { role == .sign || role == .proof }
}
