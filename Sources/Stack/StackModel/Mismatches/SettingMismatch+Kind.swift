import Basics
import ComposeFile
package import Findings

extension SettingMismatch.Kind {
  /// The id of its finding.
  package var id: String {
    switch self {
    case .unknownHost: "compose/host-unknown"
    case .hostGateway: "compose/host-docker-internal"
    case .localhost: "compose/localhost-peer"
    case .noSharedNetwork: "compose/networks-disjoint"
    case .port: "compose/peer-port-differs"
    case .loopbackOnly: "compose/listens-on-loopback"
    case .user, .password: "compose/credentials-differ"
    case .guestUser: "compose/rabbitmq-guest-remote"
    case .database: "compose/database-name-differs"
    case .quotes: "compose/quotes-in-value"
    case .sharedSecret: "compose/shared-secret-differs"
    case .handedPath: "compose/handed-path-differs"
    case .misplacedFile: "compose/file-beside-path"
    }
  }

  /// The classes of failure that follow from it.
  package var failureClasses: Set<FailureClass> {
    switch self {
    case .unknownHost, .hostGateway, .noSharedNetwork:
      [.nameNotResolved, .peerUnreachable, .connectionRefused, .notReadyYet]
    case .localhost, .port, .loopbackOnly:
      [.connectionRefused, .peerUnreachable, .listensElsewhere, .notReadyYet]
    case .user: [.wrongCredentials, .databaseNotPrepared]
    case .password, .guestUser: [.wrongCredentials]
    case .database: [.databaseNotPrepared, .wrongCredentials]
    case .quotes: [.wrongCredentials, .settingInvalid, .nameNotResolved, .databaseNotPrepared]
    case .sharedSecret: [.wrongCredentials, .refusedByPolicy]
    case .handedPath: [.fileMissing]
    case .misplacedFile: [.fileMissing, .settingMissing]
    }
  }

  /// Whether it keeps the client from reaching the server at all.
  package var isOfAddress: Bool { failureClasses.contains(.connectionRefused) }

  /// Why it fails.
  package var reason: String {
    switch self {
    case .unknownHost:
      "The engine's DNS knows the active services, aliases and container names of shared networks; "
        + "any other plain name does not resolve."
    case .hostGateway:
      "Docker Desktop defines the name; an engine on Linux does so only for services with "
        + "extra_hosts: \"host.docker.internal:host-gateway\"."
    case .localhost:
      "localhost is the client's own container; other services are reached by their names."
    case .noSharedNetwork: "The name of a service resolves only on the networks that it is on."
    case .port: "Between services, the port inside the container counts, not the published one."
    case .loopbackOnly:
      "Neither other containers nor a published port reach the loopback of a container."
    case .user:
      "The image creates its accounts at the first start; a login that nobody creates is refused."
    case .guestUser: "With RABBITMQ_DEFAULT_USER the broker creates that user in place of guest."
    case .password:
      "Another password is refused. A data volume keeps the password of its first start."
    case .database: "The image creates one database at the first start."
    case .quotes:
      "In the list form everything after the equals sign is the value, including quotes."
    case .sharedSecret: "The server accepts only requests that carry its secret."
    case .handedPath: "The server opens the path that it receives in its own container."
    case .misplacedFile: "The program reads its own path, so the mounted file has no effect."
    }
  }
}

extension SettingMismatch {
  /// A sentence about this stack: `app cannot reach db: DB_HOST is localhost`.
  package var headline: String {
    let failure =
      switch kind {
      case .loopbackOnly: "cannot be reached" + (connection.map { " by \($0.client)" } ?? "")
      case .unknownHost, .hostGateway, .localhost, .noSharedNetwork, .port:
        "cannot reach \(server ?? wrong.text)"
      case .user, .guestUser, .password, .sharedSecret: "cannot log in to \(server ?? "its server")"
      case .database: "asks \(server ?? "its server") for a database that it does not have"
      case .quotes: "gets a wrong value"
      case .handedPath: "sends \(server ?? "its server") a path that it does not have"
      case .misplacedFile: "does not read a mounted file"
      }
    return "\(service) \(failure): \(statement)"
  }

  /// The mismatch as `compose check` and the report list it.
  package var finding: Finding {
    let mayBeMadeByHand = [.user, .database, .quotes, .hostGateway].contains(kind)
    let right = corrections.first?.text
    // A setting that is missing has no line, so the address stands for it.
    let shown = wrong.text.isEmpty ? connection?.host ?? wrong : wrong
    var values: [String: [String]] = [:]
    values["peer"] = kind == .loopbackOnly ? nil : server.map { [$0] }
    values["setting"] = [wrong.setting.name]
    switch kind {
    case .unknownHost, .localhost, .hostGateway: values["host"] = [wrong.text]
    case .port: values["port"] = connection?.requestedPort.map { ["\($0)"] }
    case .database: values["asked"] = [wrong.text]
    case .quotes: values["variable"] = [wrong.setting.name]
    case .user, .password: values["user"] = connection?.endpoint.user.map { [$0] }
    default: break
    }
    if kind.isOfAddress || kind == .database { values["wanted"] = right.map { [$0] } }
    if addressLine != nil { values["marked"] = [wrong.text] }
    return Finding(
      id: kind.id, kind: .compose,
      severity: certainty >= .likely && !mayBeMadeByHand ? .error : .warning,
      title: "\(statement); \(note)", proves: kind.reason, subject: .service(service),
      samples: [passwordDefinition ?? addressLine ?? shown.setting.evidence]
        + [source].compactMap(\.self),
      values: values, fixes: changes)
  }

  /// The directive with the wrong address as it is written; the name `proxy_pass` marks no secret.
  private var addressLine: Evidence? {
    let setting = wrong.setting
    guard kind.isOfAddress, let endpoint = connection?.endpoint, endpoint.user == nil,
      endpoint.password == nil, connection?.host.setting.hasSamePlace(as: setting) == true
    else { return nil }
    return setting.directive.map(setting.origin.evidence)
  }

  /// The line of an env file that supplies a rejected password whose right value is unknown.
  private var passwordDefinition: Evidence? {
    let secrets = wrong.setting.variables.filter { use in SecretName.isSecret(use.name) }
    guard kind == .password, source == nil, secrets.count == 1,
      case .set(let origin) = secrets[0].outcome, origin.kind == .environmentFile
    else { return nil }
    return origin.evidence(text: "\(secrets[0].name)=(hidden)")
  }

  /// The corrections of variables as whole new values; a password within a URL is left out.
  package var changes: [SettingChange] {
    let bySetting = Dictionary(grouping: corrections, by: \.wrong.setting.index)
    return bySetting.sorted { $0.key < $1.key }.compactMap { _, corrections in
      let setting = corrections[0].wrong.setting
      guard [.variable, .unwritten].contains(setting.source),
        kind.isOfAddress || kind == .database || corrections[0].wrong.isWhole
      else { return nil }
      return .environment(setting.service, setting.name, Correction.text(after: corrections))
    }
  }
}

extension SettingMismatch.Correction {
  /// The text of one setting after all of its corrections.
  package static func text(after corrections: [Self]) -> String {
    var bytes = Array((corrections.first?.wrong.setting.text ?? "").utf8)
    for correction in corrections.sorted(by: {
      $0.wrong.range.lowerBound > $1.wrong.range.lowerBound
    }) {
      bytes.replaceSubrange(
        correction.wrong.range.clamped(to: bytes.indices), with: correction.text.utf8)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
