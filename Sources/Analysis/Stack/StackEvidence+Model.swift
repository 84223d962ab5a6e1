import ComposeFile
import Docker
import Findings
import StackModel

extension StackEvidence {
  /// Fills the stack model from the files, the engine and the findings of the logs.
  ///
  /// Nil without a compose file.
  func model(logged: FindingSet) -> Stack? {
    project.map {
      Stack(
        $0, files: InputFiles(paths: paths, readFile: readFile),
        observations: observations(logged))
    }
  }

  private func observations(_ logged: FindingSet) -> [String: ServiceObservation] {
    var result: [String: ServiceObservation] = [:]
    for container in engine.inspections.values where !container.isOneOff {
      var seen = ServiceObservation()
      seen.environment = Dictionary(container.assignments) { $1 }
      seen.command = container.command
      result[container.service] = seen
    }
    for (service, sockets) in engine.settledListeners {
      result[service]?.listeners = sockets.map(ServiceObservation.Socket.init)
    }
    for (service, sockets) in engine.settledPeers {
      result[service]?.established = sockets.map(ServiceObservation.Socket.init)
      result[service]?.isSettled = true
    }
    for finding in logged.all {
      guard let service = finding.subject?.name, let addresses = finding.values["listening"] else {
        continue
      }
      result[service, default: ServiceObservation()].loggedListeners +=
        addresses.compactMap(ServiceObservation.Socket.init(logged:))
    }
    return result
  }
}

extension ServiceObservation.Socket {
  fileprivate init(_ socket: ListeningSocket) {
    self.init(port: socket.port, isLoopback: socket.isLoopback)
  }

  /// Reads `8000`, `127.0.0.1:8000` or `http://localhost:8000/`.
  ///
  /// Many programs print `localhost` for people although they listen on all addresses.
  fileprivate init?(logged text: String) {
    let last = text.split(separator: ":").last ?? ""
    guard !last.contains("."), let port = Int(last.prefix(while: \.isNumber)) else { return nil }
    let isLoopback = text.contains("127.0.0.1") || text.contains("[::1]")
    let isOpen = text.contains("0.0.0.0") || text.contains("[::]")
    self.init(port: port, isLoopback: isLoopback || isOpen ? isLoopback : nil)
  }
}
