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
  fileprivate static let ofContainer: [String: FindingRole] = {
    let settings = [
      "shared-volume", "volume-handed-over", "variable-not-set", "memory-limit", "cpu-limit",
      "cpu-limit-low", "pids-limit", "nofile-limit", "nofile-limit-low", "shm-limit",
      "capabilities-dropped", "user-set", "read-only-rootfs", "read-only-mount",
      "mount-over-workdir", "shares-network-namespace", "healthcheck-port-not-exposed",
    ]
    let states = [
      "crashes", "exited-nonzero", "restart-loop", "not-running", "not-started", "running",
      "recreated",
    ]
    let proofs = [
      "container/published-port-on-loopback", "check/published-port-on-loopback",
      "check/published-port-closed", "check/data-not-writable", "check/disk-full",
      "check/memory-used-up",
    ]
    var roles: [String: FindingRole] = [:]
    for name in settings { roles["container/" + name] = .setting }
    for name in states { roles["container/" + name] = .state }
    for id in proofs { roles[id] = .proof }
    return roles
  }()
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
