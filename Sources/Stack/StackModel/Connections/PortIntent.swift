import ComposeFile
import Docker

/// Which port is meant, where a setting leads to a closed one and the program listens on another.
///
/// That a socket is open says nothing: a program that hangs at its start may serve its metrics.
package enum PortIntent: Sendable {
  /// The program is set up for the open port, and only the one setting names the closed one.
  case openPort
  /// Other settings name the closed port too, and none names the open one.
  case closedPort
  case unclear

  /// The setting that leads to the closed port.
  package enum Origin: Sendable {
    case publishedPort, healthCheck
  }

  private static let auxiliaryWords = [
    "metric", "exporter", "debugger", "debug_", "pprof", "jmx", "admin", "management", "stats",
  ]

  /// Whether a setting's name or a log line is about a port beside the one for clients.
  static func namesAuxiliaryPort(_ text: String) -> Bool {
    let lower = text.lowercased()
    return auxiliaryWords.contains { lower.contains($0) }
  }
}

extension Stack {
  package func intent(
    of origin: PortIntent.Origin, in name: String, closed: Int, open: Set<Int>
  ) -> PortIntent {
    guard let service = service(named: name) else { return .unclear }
    let own = ownPorts(of: service)
    let isOpenNamed = !own.isDisjoint(with: open)
    let isClosedNamed = own.union(expectedPorts(of: service, besides: origin)).contains(closed)
    if isOpenNamed == isClosedNamed { return .unclear }
    return isOpenNamed ? .openPort : .closedPort
  }

  /// The ports for clients that a program's settings and log name, or else its product's default.
  private func ownPorts(of service: ComposeService) -> Set<Int> {
    let ofPeers = Set(connections(of: service).compactMap(\.port?.setting.index))
    let listening = settings(of: service.name).filter { setting in
      let lastWords = setting.words.suffix(2)
      return lastWords.contains(where: ["PORT", "LISTEN", "BIND"].contains)
        && !ofPeers.contains(setting.index) && !PortIntent.namesAuxiliaryPort(setting.name)
    }
    let command = service.commandWords + observation(of: service.name).command
    let arguments = zip(command, command.dropFirst()).compactMap { option, value in
      PortIntent.namesAuxiliaryPort(option + value) ? nil : value
    }
    let announced = directory.announcedPorts[service.name] ?? []
    let configured = announced.union(listening.map(\.text).flatMap(Self.numbers))
    let byDefault = configured.isEmpty ? service.product?.ports.prefix(1) ?? [] : []
    return configured.union(arguments.flatMap(Self.numbers)).union(byDefault)
  }

  /// The ports at which the rest of the stack expects a service.
  private func expectedPorts(of service: ComposeService, besides origin: PortIntent.Origin)
    -> Set<Int>
  {
    let container = engine.container(of: service.name)
    let incoming = services.flatMap(connections).filter { server(of: $0)?.name == service.name }
    // The engine's list of exposed ports has those of the image and the published ones.
    let other = origin == .healthCheck ? container?.exposedPorts : container?.healthcheck
    let texts = service.exposed.map(\.value) + (other ?? [])
    return Set(incoming.compactMap(\.requestedPort) + texts.flatMap(Self.numbers))
  }

  /// The whole numbers in a text; the parts of `127.0.0.1` are none.
  private static func numbers(in text: String) -> [Int] {
    text.split { !$0.isNumber && $0 != "." }.compactMap { Int($0) }
  }
}
