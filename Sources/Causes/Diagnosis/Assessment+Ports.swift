import Basics

/// A container that has never opened its published port may hang in its start.
///
/// It may also be a worker or a shell with a spare port, so it is neither healthy nor known to be broken.
extension Assessment {
  /// Turns a good verdict into UNKNOWN, with exit status 0; `ports` has such a port by its service.
  package mutating func noteUnopenedPorts(_ ports: [String: Int]) {
    guard [.healthy, .recovered].contains(verdict), !ports.isEmpty else { return }
    let names = ports.keys.sorted()
    let sentences = ports.sorted { $0.key < $1.key }.prefix(3).map { name, port in
      "\(name) publishes port \(port), but listens on no port."
    }
    (verdict, hasUnopenedPort, summarized) = (.unknown, true, names)
    summary = sentences.joined(separator: " ")
    nextStep =
      "If \(names.listed(max: 3)) should accept connections, check that the command starts the "
      + "server, and what it waits for after its last log line."
  }
}
