import ComposeFile
import Docker
import Findings

/// Decides whether the correction of a mismatch leads a client to another target.
///
/// A mismatch proves that two values disagree, not which one was meant. A client's target is its
/// server, database and user. `localhost` for the only database is a wrong way to the right
/// target. `db-test` may be the right target that nobody has started, and `db` the wrong one.
struct TargetChange {
  private let mismatch: SettingMismatch
  private let stack: Stack
  private let server: ComposeService
  private let wrong: String
  private let right: String

  /// Nil for a mismatch without a server or a correction.
  init?(of mismatch: SettingMismatch, in stack: Stack) {
    guard let server = mismatch.server.flatMap(stack.service(named:)),
      let correction = mismatch.corrections.first
    else { return nil }
    self.mismatch = mismatch
    self.stack = stack
    self.server = server
    wrong = mismatch.wrong.text
    right = correction.text
  }

  /// Both possibilities, the one that keeps the target first; nil if the correction keeps it.
  var possibilities: String? {
    let client = mismatch.client
    let orElse = "or use \(right) if that was meant."
    switch mismatch.kind {
    case .unknownHost:
      guard !isTypingError else { return nil }
      guard stack.site.usesCompose else {
        return "No container on its network is called \(wrong). Start or connect it, \(orElse)"
      }
      return "No service is called \(wrong); the stack has \(right). Add \(wrong), or the compose "
        + "file that has it, \(orElse)"
    case .localhost, .hostGateway:
      guard !publishesPort, mismatch.kind == .hostGateway || !isOnlyFittingServer else {
        return nil
      }
      return
        "\(wrong) may refer to a different server than \(right). Give \(client) the address of "
        + "that server, \(orElse)"
    case .port:
      if let connection = mismatch.connection, stack.server(of: connection) == nil {
        return "That port of the host belongs to another service. Keep it if that service stands "
          + "in front of \(server.name), \(orElse)"
      }
      guard let other = similarServers.first(where: hasPort), !publishesPort else {
        return mayOpenPortLater
          ? "\(server.name) may still open that port, and its other one may be private. Wait, \(orElse)"
          : nil
      }
      return "That port belongs to \(other.name), not to \(server.name). Change the host to "
        + "\(other.name), or the port if \(server.name) was meant."
    case .database:
      guard !isTypingError else { return nil }
      return "\(wrong) does not exist; \(server.name) has \(right). Create it, \(orElse)"
    case .user, .guestUser:
      guard !isTypingError || mismatch.corrections.count > 1 else { return nil }
      return "\(server.name) is set up without the user \(wrong). Create it, \(orElse) "
        + "\(client) would then have all rights of \(right)."
    case .password:
      let namesNoUser = mismatch.connection?.endpoint.user == nil
      let hasNamedUsers = stack.accounts(of: server)?.logins.accounts.contains { !$0.user.isEmpty }
      guard namesNoUser, hasNamedUsers == true else { return nil }
      return "\(client) connects without a user name. Create a user for it, or let it use the "
        + "login that \(server.name) is set up with; it then has all rights of that user."
    case .sharedSecret:
      let name = mismatch.wrong.setting.name
      guard !stack.settings(of: server.name).contains(where: { $0.name == name }) else {
        return nil
      }
      return "\(server.name) may have several secrets with different rights. Let it accept "
        + "\(name), or give \(client) its secret if that was meant."
    case .loopbackOnly:
      return "\(server.name) may be closed to other containers on purpose. With \(right) instead "
        + "of \(wrong), all that are on its networks can connect."
    case .noSharedNetwork, .quotes, .handedPath, .misplacedFile: return nil
    }
  }

  private var isTypingError: Bool { Spelling.isTypingError(wrong, for: right) }

  /// Whether the client asks for a port of the host that leads to the server.
  var publishesPort: Bool {
    guard let port = mismatch.connection?.requestedPort else { return false }
    return server.ports.contains { $0.published?.contains(port) == true }
  }

  /// Whether the server declares the requested port, or a proxy would get one that nothing names.
  private var mayOpenPortLater: Bool {
    guard let requested = mismatch.connection?.requestedPort,
      let port = right.split(separator: ":").last.flatMap({ Int($0) }),
      ListeningPorts(server)?.main != port
    else { return false }
    if server.declaredPorts.contains(requested) { return true }
    let seen = stack.observation(of: server.name)
    var texts = stack.settings(of: server.name).map(\.text) + server.commandWords + seen.command
    texts += stack.engine.container(of: server.name)?.exposedPorts ?? []
    let named = texts.flatMap { $0.split { !$0.isNumber } }.compactMap { Int($0) }
    return mismatch.connection?.isUpstream == true
      && !server.likelyPorts.union(named + seen.loggedListeners.map(\.port)).contains(port)
  }

  private func hasPort(_ service: ComposeService) -> Bool {
    stack.hasPort(of: mismatch.connection, service)
  }

  /// The other services with the server's product, also those of an inactive profile.
  private var similarServers: [ComposeService] {
    stack.project.services.filter { other in
      other.name != server.name && other.name != mismatch.client
        && other.product?.kind == server.product?.kind
    }
  }

  /// Whether the server has the port that the client asks for, and no similar server has.
  private var isOnlyFittingServer: Bool {
    guard mismatch.connection?.requestedPort != nil else { return similarServers.isEmpty }
    return hasPort(server) && !similarServers.contains(where: hasPort)
  }
}
