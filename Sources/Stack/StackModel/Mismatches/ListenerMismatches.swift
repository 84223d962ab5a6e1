import ComposeFile

/// Finds a server that listens on its loopback, where neither clients nor published ports arrive.
struct ListenerMismatches {
  let stack: Stack
  let server: ComposeService

  private static let hostKeys: Set<[String]> = [["HOST"], ["HOSTNAME"], ["ADDRESS"], ["B"]]

  /// One for each client, or one for the published ports.
  var mismatches: [SettingMismatch] {
    guard server.networkMode == nil, let (bind, isExplicit) = bindAddress else { return [] }
    let connections = stack.services.flatMap(stack.connections).filter {
      stack.server(of: $0)?.name == server.name
    }
    let isNeeded =
      !server.declaredPorts.isEmpty
      || stack.services.contains { $0.dependencies.contains { $0.service == server.name } }
    let users: [Connection?] = connections.isEmpty && isNeeded ? [nil] : connections
    let isPublic = server.ports.contains { $0.hostAddress?.hasPrefix("127.") != true }
    return users.compactMap { connection in
      certainty(for: connection, bind, isExplicit: isExplicit).map { certainty in
        SettingMismatch(
          kind: .loopbackOnly, service: server.name, wrong: bind,
          statement: bind.statement(as: "address"), note: "only its own container reaches it",
          certainty: certainty, connection: connection, server: server.name,
          corrections: [SettingMismatch.Correction(bind, "0.0.0.0")],
          caution: isPublic
            ? "The published port then answers everybody who can reach the host." : nil)
      }
    }
  }

  /// The only loopback address among the settings that can be the one to listen on.
  ///
  /// Of several, one may be an admin port that is meant to be private.
  private var bindAddress: (SettingValue, isExplicit: Bool)? {
    let peers = stack.connections(of: server).filter {
      $0.product != nil || $0.isToDatabase || $0.user != nil || $0.isUpstream
        || IntendedServer(for: $0, of: server, in: stack) != nil
    }
    let found = stack.settings(of: server.name).compactMap { setting -> (SettingValue, Bool)? in
      guard setting.text.contains("127.0.0.1") || setting.text.contains("localhost"),
        !peers.contains(where: { $0.host.setting.index == setting.index }),
        let address = Address.all(in: setting.text[...], allowsBareHost: true).first,
        Endpoint(address).isLoopback
      else { return nil }
      let words = setting.words
      let binds = words.suffix(2).contains { $0.hasPrefix("BIND") || $0.hasPrefix("LISTEN") }
      let isHost = !SettingRole.host.families(of: words).isEmpty && !OwnAddress.isOwn(words)
      guard binds || isHost || Self.hostKeys.contains(words) || words == ["ASPNETCORE", "URLS"]
      else { return nil }
      let isOption = setting.source == .command && Self.hostKeys.contains(words)
      return (SettingValue(address.host, in: setting), binds && words.count <= 2 || isOption)
    }
    let explicit = found.filter(\.1)
    let chosen = explicit.isEmpty ? found : explicit
    return chosen.count == 1 ? chosen[0] : nil
  }

  /// Nil where the server is seen to listen on another address.
  private func certainty(for connection: Connection?, _ bind: SettingValue, isExplicit: Bool)
    -> SettingMismatch.Certainty?
  {
    let seen = stack.observation(of: server.name)
    let wanted = connection?.requestedPort.map { [$0] } ?? server.declaredPorts
    let sockets = (seen.listeners ?? seen.loggedListeners).filter {
      $0.isLoopback != nil && (wanted.isEmpty || wanted.contains($0.port))
    }
    guard sockets.allSatisfy({ $0.isLoopback == true }) else { return nil }
    if !sockets.isEmpty {
      let isClientUp = connection.map { stack.observation(of: $0.client).isSettled }
      return seen.listeners != nil && isClientUp == true ? .proven : .likely
    }
    let own = Endpoint.all(in: bind.setting.text).first?.port
    guard seen.listeners == nil, own.map({ wanted.isEmpty || wanted.contains($0) }) ?? true else {
      return nil
    }
    // HOST can also be the name by which browsers know the service.
    if isExplicit, !bind.setting.isInFile || server.product != nil { return .likely }
    return bind.setting.name == "HOST" ? .possible : .doubtful
  }
}
