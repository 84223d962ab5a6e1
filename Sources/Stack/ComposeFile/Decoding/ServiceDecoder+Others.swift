extension ServiceDecoder {
  mutating func decodeSecurity(_ node: ComposeNode, _ service: inout ComposeService) {
    service.addedCapabilities = list(node, "cap_add")
    service.droppedCapabilities = list(node, "cap_drop")
    service.sysctls = named(node["sysctls"])
    service.isReadOnly = flag(node, "read_only")
    service.isPrivileged = flag(node, "privileged")
  }

  /// Validates settings that no check uses, since compose rejects any invalid value.
  mutating func checkOthers(_ node: ComposeNode) {
    for key in ["init", "tty", "attach", "oom_kill_disable", "stdin_open", "use_api_socket"] {
      _ = flag(node, key)
    }
    _ = size(node, "mem_swappiness")
    _ = parsed(node, "oom_score_adj", as: "number from -1000 to 1000") { text in
      Int(text).flatMap { (-1000...1000).contains($0) ? $0 : nil }
    }
    _ = parsed(
      node, "pull_policy",
      as: "policy: always, missing, never, build, refresh, daily, weekly or every_12h"
    ) { Self.isPullPolicy($0) ? $0 : nil }
  }

  private static let pullPolicies: Set<String> = [
    "always", "never", "build", "if_not_present", "missing", "refresh", "daily", "weekly",
  ]

  /// One of the words, or `every_` and a time such as `1d12h`.
  private static func isPullPolicy(_ text: String) -> Bool {
    pullPolicies.contains(text) || text.wholeMatch(of: #/every_(?:[0-9]+[wdhms])+/#) != nil
  }
}
