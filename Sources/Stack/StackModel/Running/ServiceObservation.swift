import Docker

/// What the engine, the checks and its own log show of a service; nil is unknown.
struct ServiceObservation: Sendable {
  /// One end of a TCP socket.
  struct Socket: Hashable, Sendable {
    var port: Int
    /// Nil where a log line names only the port.
    var isLoopback: Bool?
  }

  /// The variables of its container.
  var environment: [String: String]?
  /// The entrypoint and the command of its container.
  var command: [String] = []
  /// The kernel's listening sockets, once the program has finished starting.
  var listeners: [Socket]?
  /// The addresses in its own "listening on" lines, which may leave some out.
  var loggedListeners: [Socket] = []
  /// The far ends of the connections that the kernel shows as established.
  var established: [Socket] = []
  /// Whether a check saw the program run, after its start.
  var isSettled: Bool = false
}

extension ServiceObservation {
  /// The observations of all services that have a container or log their listeners.
  static func all(_ engine: EngineRecords, _ directory: ServiceDirectory)
    -> [String: ServiceObservation]
  {
    func socket(_ seen: ListeningSocket) -> Socket {
      Socket(port: seen.port, isLoopback: seen.isLoopback)
    }
    var result: [String: ServiceObservation] = [:]
    for container in engine.inspections.values where !container.isOneOff {
      result[container.service] = ServiceObservation(
        environment: Dictionary(container.assignments) { $1 }, command: container.command)
    }
    for (service, sockets) in engine.settledListeners {
      result[service]?.listeners = sockets.map(socket)
    }
    for (service, sockets) in engine.settledPeers {
      result[service]?.established = sockets.map(socket)
      result[service]?.isSettled = true
    }
    for (service, endpoints) in directory.loggedListeners {
      result[service, default: ServiceObservation()].loggedListeners = endpoints.compactMap {
        seen in
        // Many programs print `localhost` for people although they listen on all addresses.
        let isLoopback: Bool? =
          seen.isLoopback && seen.isAddress
          ? true : seen.isAnyAddress && seen.isAddress ? false : nil
        return seen.port.map { Socket(port: $0, isLoopback: isLoopback) }
      }
    }
    return result
  }
}
