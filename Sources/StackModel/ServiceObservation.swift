/// What the engine, the checks and its own log show of a service; nil is unknown.
package struct ServiceObservation: Sendable {
  /// One end of a TCP socket.
  package struct Socket: Hashable, Sendable {
    package var port: Int
    /// Nil where a log line names only the port.
    package var isLoopback: Bool?

    package init(port: Int, isLoopback: Bool?) {
      (self.port, self.isLoopback) = (port, isLoopback)
    }
  }

  /// The variables of its container.
  package var environment: [String: String]?
  /// The entrypoint and the command of its container.
  package var command: [String] = []
  /// The kernel's listening sockets, once the program has finished starting.
  package var listeners: [Socket]?
  /// The addresses in its own "listening on" lines, which may leave some out.
  package var loggedListeners: [Socket] = []
  /// The far ends of the connections that the kernel shows as established.
  package var established: [Socket] = []
  /// Whether a check saw the program run, after its start.
  package var isSettled: Bool = false

  package init() {}
}
