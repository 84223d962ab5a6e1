import BuiltInPatterns
package import ComposeFile

/// The facts about a service that the remedy editors need.
extension ComposeService {
  /// The ports that it listens on, where the file rules out all others.
  package var certainPorts: Set<Int> {
    ListeningPorts(self).flatMap { $0.isComplete ? $0.ports : nil } ?? []
  }

  /// The ports that the file or its image suggest that it listens on.
  package var likelyPorts: Set<Int> { ListeningPorts(self)?.ports ?? [] }

  /// The option that sets the program's memory limit, with its value in bytes.
  package var programMemory: (option: String, bytes: Int)? {
    if let limit = heapLimit { return (limit.name, limit.bytes) }
    let isMemcached =
      hasImage(of: "memcached", atLeast: .repackaged) || commandWords.first == "memcached"
    guard isMemcached, let megabytes = option("-m", "--memory-limit").flatMap({ Int($0) }),
      (1..<(1 << 24)).contains(megabytes)
    else { return nil }
    return ("-m", megabytes << 20)
  }
}

extension ComposeProject {
  /// The services that use the network, process or IPC namespace of a service.
  package func sharers(of name: String) -> [String] {
    services.filter { service in
      ["network_mode", "pid", "ipc"].contains { service.node[$0]?.text == "service:\(name)" }
    }.map(\.name)
  }
}
