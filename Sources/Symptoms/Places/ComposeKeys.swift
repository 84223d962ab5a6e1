package import Findings

/// Finds the key of a compose service that governs a class of failure; errors seldom name it.
package struct ComposeKeys {
  private struct Row {
    let classes: [FailureClass?]
    /// The error must have one of these, if there are any.
    var phrases: [String] = []
    /// The first one that the service has is marked.
    let keys: [String]
    /// Whether the default is too little, so that the lack of the first key is marked.
    var isNeeded = false
  }

  private static let rows: [Row] = [
    Row(
      classes: [.portTaken, .kernelSetting, .pathNotPermitted, .engine],
      phrases: ["port ", "bind", "listen"], keys: ["ports"]),
    Row(classes: [.wrongPlatform], keys: ["platform", "image"]),
    Row(classes: [.dataVersion], keys: ["image"]),
    Row(
      classes: [.diskFull, .outOfMemory, .kernelSetting, .limitReached],
      phrases: ["/dev/shm", "shared memory"], keys: ["shm_size"], isNeeded: true),
    Row(classes: [.outOfMemory], keys: ["mem_limit", "deploy.resources.limits.memory"]),
    Row(classes: [.pathNotPermitted], phrases: ["read-only file"], keys: ["read_only"]),
    Row(
      classes: [.kernelSetting, .pathNotPermitted], phrases: ["not permitted", "capabilit"],
      keys: ["cap_add", "cap_drop", "security_opt", "user"]),
    Row(
      classes: [.kernelSetting, .pathNotPermitted], phrases: ["cap_", "net_admin"],
      keys: ["cap_add"], isNeeded: true),
    Row(
      classes: [.kernelSetting, .limitReached], phrases: ["ulimit", "rlimit", "open files"],
      keys: ["ulimits"]),
    Row(classes: [.kernelSetting], phrases: ["sysctl"], keys: ["sysctls"]),
    Row(
      classes: [.deviceMissing],
      keys: ["devices", "gpus", "deploy.resources.reservations.devices", "runtime"], isNeeded: true),
    Row(classes: [.startCommandBroken], phrases: ["exec format"], keys: ["platform", "image"]),
    Row(classes: [.startCommandBroken], keys: ["entrypoint", "command"]),
    Row(
      classes: [.settingInvalid, .notReadyYet, .engine], phrases: ["unhealthy", "health check"],
      keys: ["healthcheck.test"]),
    Row(
      classes: [.connectionRefused, .peerUnreachable, .nameNotResolved, .refusedByPolicy, .tls],
      phrases: ["proxy"],
      keys: ["https_proxy", "http_proxy", "all_proxy", "no_proxy"].map { "environment." + $0 }),
    Row(classes: [.nameNotResolved], keys: ["network_mode", "dns"]),
  ]

  private let lines: (String) -> [SearchedSettings.Line]

  /// `lines` gives the lines of the values below a key, and for an empty key the service's first.
  package init(lines: @escaping (_ key: String) -> [SearchedSettings.Line]) { self.lines = lines }

  package func image(_ note: String) -> [Place] { lines("image").map { $0.place(nil, note) } }

  package func place(of complaint: Complaint) -> Place? {
    let numbers = { (text: String) in
      text.split { !$0.isNumber && $0 != "." }.compactMap { Int($0) }
    }
    let named = Set(numbers(complaint.text))
    for row in Self.rows where row.classes.contains(complaint.failureClass) {
      guard row.phrases.isEmpty || row.phrases.contains(where: { complaint.says($0) }) else {
        continue
      }
      for key in row.keys {
        let line = lines(key).first { key != "ports" || !named.isDisjoint(with: numbers($0.text)) }
        if let line { return line.place(nil, "this kind of failure depends on this setting") }
      }
      if row.isNeeded { return lines("").first?.place(nil, "this service has no \(row.keys[0])") }
    }
    return nil
  }
}
