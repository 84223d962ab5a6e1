package import Basics
import ComposeFile
package import Findings
import Redaction

/// A written value that does not agree with a listener, an account or a mount.
package struct SettingMismatch: Sendable {
  package enum Kind: CaseIterable, Sendable {
    case unknownHost, hostGateway, localhost, noSharedNetwork, port, loopbackOnly
    case user, guestUser, password, database, quotes, sharedSecret
    case handedPath, misplacedFile
  }

  /// How much it takes to make the mismatch the cause of a failure.
  package enum Certainty: Comparable, Sendable {
    /// The value is often right as it is, so only a log line about it brings it up.
    case doubtful
    /// A risk, and a cause where a log line is about it.
    case possible
    /// The cause of its service's failure, unless the log points elsewhere.
    case likely
    /// The kernel shows that the work cannot be done, whether or not a log says so.
    case proven
  }

  /// The right text for the place of a wrong value.
  package struct Correction: Sendable {
    package let wrong: SettingValue
    /// As it must stand in the setting.
    package let text: String
    /// The same with the `${VARIABLE}` of the right value, where it has one.
    package var reference: String?
  }

  package let kind: Kind
  /// The service where the repair is made.
  package let service: String
  /// The value that is wrong, or beside which one is missing.
  package let wrong: SettingValue
  /// What is wrong in this stack, without a secret: `DB_HOST is localhost`.
  package var statement: String
  /// What to write beside the wrong value: `db listens on 5432`.
  package var note: String
  package var certainty: Certainty
  /// Whether the server's log names the right value, as the only port on which it listens.
  package internal(set) var isStatedByServer: Bool = false
  @Indirect package var connection: Connection?
  /// The service that the connection leads to, or is meant to.
  package var server: String?
  /// Whether compose leaves that service out, so that no value is to be corrected.
  package var isServerInactive: Bool = false
  /// Where the right value is written.
  package var source: Evidence?
  /// Empty where the right value is not known.
  package var corrections: [Correction] = []
  /// Both possibilities, where the corrections would change a client's target or who may connect.
  package internal(set) var possibilities: String?
  /// Whether the wrong address leads to the server from the host, through a published port.
  package internal(set) var isRightOnHost: Bool = false
  /// The other client whose value is the right one, provided that it works.
  package internal(set) var witness: String?
  /// What the repair risks.
  package var caution: String?
  /// The product of the server, such as `postgres`, where that is known.
  package internal(set) var product: String?
  /// What a log line about it can name.
  var names = ConnectionNames()

  /// The service whose work fails.
  package var client: String { connection?.client ?? service }

  /// Every such mismatch of a stack, those of addresses before those that only matter behind them.
  static func all(in stack: Stack) -> [SettingMismatch] {
    let ofConnections = stack.services.flatMap { client in
      stack.connections(of: client).flatMap { connection in
        let address = AddressMismatches(stack: stack, client: client, connection: connection)
        let login = LoginMismatches(stack: stack, client: client, connection: connection)
        return [address.mismatch].compactMap { $0 } + login.mismatches
      }
    }
    let ofServices = stack.services.flatMap { service in
      ListenerMismatches(stack: stack, server: service).mismatches
        + SecretMismatches(stack: stack, service: service).mismatches
        + PathMismatches(stack: stack, service: service).mismatches
    }
    return (ofConnections + ofServices).map { $0.weighed(in: stack) }
  }

  /// The mismatch with less certainty where its value may not be the one in use.
  private func weighed(in stack: Stack) -> SettingMismatch {
    var result = self
    let setting = wrong.setting
    result.names = ConnectionNames(self, in: stack)
    let change = TargetChange(of: self, in: stack)
    result.possibilities = change?.possibilities
    result.isRightOnHost = kind == .localhost && change?.publishesPort == true
    result.product = server.flatMap(stack.service(named:))?.product?.family
    func limit(to certainty: Certainty) { result.certainty = min(result.certainty, certainty) }
    if [.file(isSurelyRead: false), .unwritten].contains(setting.source) { limit(to: .doubtful) }
    // A container does not tell the user's variables from unused defaults of its image.
    if !stack.site.hasFiles { limit(to: .possible) }
    if stack.isShared(setting) { limit(to: .likely) }
    if let running = stack.observation(of: setting.service).environment,
      setting.source == .variable, running[setting.name] != setting.text
    {
      // The container was made before the edit.
      limit(to: .possible)
    }
    guard let connection, let client = stack.service(named: connection.client),
      let server = server.flatMap(stack.service(named:))
    else { return result }
    let established = stack.observation(of: client.name).established
    let ports = stack.ports(of: server)
    if established.contains(where: { $0.isLoopback == false && ports.contains($0.port) }) {
      // A server keeps no connection of a user that it lacks.
      limit(to: kind.isOfAddress || kind == .user ? .doubtful : .possible)
    }
    // Files hold defaults and other environments beside the value that counts.
    let hasOther = stack.connections(of: client).contains {
      $0.host.setting.index != connection.host.setting.index && !$0.isUpstream
        && stack.server(of: $0)?.name == server.name
    }
    if setting.isInFile, hasOther, !connection.isUpstream { limit(to: .doubtful) }
    return result
  }
}

extension SettingMismatch.Correction {
  /// Replaces a value by a text that is written nowhere else.
  init(_ wrong: SettingValue, _ text: String) { self.init(wrong: wrong, text: text) }

  /// Replaces a value by another setting's, behind a prefix and before a suffix.
  init(
    _ wrong: SettingValue, like right: SettingValue, isInURL: Bool, prefix: String = "",
    suffix: String = ""
  ) {
    let text = isInURL ? right.text.percentEncoded : right.text
    // The value behind a placeholder is encoded where it is known, by `logtriage edit`.
    self.init(
      wrong: wrong,
      text: prefix + (Placeholder.occurs(in: right.text) ? right.text : text) + suffix,
      reference: text == right.text ? right.reference.map { prefix + $0 + suffix } : nil)
  }
}

extension SettingValue {
  /// `DB_HOST is localhost`, or `DATABASE_URL has the host localhost` for a part of a text.
  func statement(as role: String) -> String {
    isWhole
      ? "\(settingName) is \(text.isEmpty ? "empty" : text)"
      : "\(settingName) has the \(role) \(text)"
  }

  /// The name of its setting, with the file for a mounted one.
  var settingName: String {
    guard setting.isInFile, let file = setting.origin.file.lastPathPart else {
      return setting.name == "command" ? "its command" : setting.name
    }
    return "\(setting.name) in \(file)"
  }

  /// `POSTGRES_PASSWORD in compose.yaml:6`.
  var place: String {
    let origin = setting.origin
    guard origin.line > 0 else { return setting.name }
    if origin.file == DescribedProject.source { return "\(setting.name) of \(setting.service)" }
    return "\(setting.name) in \(origin.file.lastPathPart ?? ""):\(origin.line)"
  }
}
