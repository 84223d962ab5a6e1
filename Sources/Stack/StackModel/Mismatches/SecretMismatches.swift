import BuiltInPatterns
import ComposeFile
import Redaction

/// Finds quotes that became a part of a value, and secrets that a client must share with a server.
struct SecretMismatches {
  let stack: Stack
  let service: ComposeService

  var mismatches: [SettingMismatch] {
    stack.settings(of: service.name).compactMap(quotes)
      + stack.connections(of: service).compactMap(sharedSecret)
  }

  /// `- PASSWORD="abc"`, where the quotes reach the program.
  private func quotes(_ setting: Setting) -> SettingMismatch? {
    guard let inner = setting.unquoted, service[environment: setting.name]?.isAssignment == true
    else { return nil }
    let connection = stack.connections(of: service).first {
      $0.values.contains { $0.setting.index == setting.index }
    }
    let server = connection.flatMap(stack.server)
    // A server that has the same quotes has stored them.
    let isAgreed =
      server.map { stack.settings(of: $0.name).contains { $0.text == setting.text } } ?? false
    var correction = SettingMismatch.Correction(setting.value, String(inner))
    correction.reference = setting.written.map { String($0.dropFirst().dropLast()) }
    return SettingMismatch(
      kind: .quotes, service: service.name, wrong: setting.value,
      statement: "\(setting.name) is written with quotes",
      note: "the quotes are a part of the value",
      certainty: server != nil && !isAgreed ? .likely : .possible,
      connection: isAgreed ? nil : connection,
      server: server?.name, corrections: isAgreed ? [] : [correction])
  }

  /// A token or key of a server whose product is not known, which its client lacks.
  private func sharedSecret(_ connection: Connection) -> SettingMismatch? {
    guard let server = stack.server(of: connection), stack.accounts(of: server) == nil,
      !connection.isUpstream, WeaviateNode(server)?.hasUnlistedKeys != true
    else { return nil }
    let (own, demanded) = (secrets(of: service), secrets(of: server))
    let lacking = demanded.filter { secret in
      !stack.settings(of: service.name).contains { $0.text.contains(secret.text) }
    }
    let unmatched = own.filter { secret in
      !demanded.contains { $0.text == secret.text } && !isAccepted(secret, besides: server)
    }
    guard !lacking.isEmpty else { return nil }
    // A client that has one secret of the server does not need those of its other clients.
    let hasOwnSecret = lacking.count < demanded.count
    let others = stack.clients(of: server).flatMap { stack.settings(of: $0.name) }
    func likeness(_ wrong: Setting, _ right: Setting) -> Int {
      // Names that differ belong together if another client has the secret under this name, or
      // if the client names it like the address and the server lists it as the allowed one.
      let isPair =
        others.contains { $0.name == wrong.name && $0.text == right.text }
        || !connection.family.isEmpty && wrong.words.starts(with: connection.family)
          && right.words.contains("ALLOWED") && !right.text.contains(",")
      let common = Set(wrong.words).intersection(right.words).count
      guard !hasOwnSecret || isPair || wrong.name == right.name else { return 0 }
      return common + (isPair ? 1 : 0)
    }
    let pairs = unmatched.flatMap { wrong in
      lacking.map { (wrong: wrong, right: $0, likeness: likeness(wrong, $0)) }
    }
    let best = pairs.filter { pair in
      pair.likeness > 0 && pairs.allSatisfy { $0.likeness <= pair.likeness }
    }
    guard
      let (wrong, right) = best.count == 1
        ? (best[0].wrong, best[0].right) : missing(lacking, connection, server)
    else { return nil }
    // Two programs may each have a SECRET_KEY of their own, but a token of one name is for each other.
    let isShared = wrong.name == right.name && wrong.words.last == "TOKEN"
    let place = right.value.place
    // The client's own key may be one with fewer rights, which the server keeps in its data.
    let gainsRights: Bool =
      Self.hasAllRights(right) && !Self.hasAllRights(wrong)
      && !others.contains { $0.name == wrong.name && $0.text == right.text }
    let correction = SettingMismatch.Correction(wrong.value, like: right.value, isInURL: false)
    return SettingMismatch(
      kind: .sharedSecret, service: service.name, wrong: wrong.value,
      statement: wrong.text.isEmpty
        ? "\(wrong.name) is not set to the value of \(place)"
        : "\(wrong.value.settingName) differs from \(place)",
      note: gainsRights
        ? "that secret has all rights, so check this one in \(server.name) first"
        : "\(server.name) expects that secret", certainty: isShared ? .possible : .doubtful,
      connection: connection,
      server: server.name, source: right.evidence,
      corrections: gainsRights ? [] : [correction])
  }

  private static let allRights: Set<String> = Set(BuiltInPatterns.words("login/all-rights"))

  private static func hasAllRights(_ secret: Setting) -> Bool {
    secret.words.contains { word in allRights.contains(String(word)) }
  }

  /// Whether another server of the service has a secret, which is then meant for that server.
  private func isAccepted(_ secret: Setting, besides server: ComposeService) -> Bool {
    let servers = stack.connections(of: service).compactMap(stack.server)
    return servers.contains { other in
      other.name != server.name && other.name != service.name
        && stack.settings(of: other.name).contains { setting in setting.text.contains(secret.text) }
    }
  }

  /// The variable that a client of the same image lacks.
  ///
  /// One program names both sides alike: beside `APP_API_URL`, `APP_SERVER_API_TOKEN` gives
  /// `APP_API_TOKEN`.
  private func missing(_ lacking: [Setting], _ connection: Connection, _ server: ComposeService)
    -> (Setting, Setting)?
  {
    let family = connection.family
    let named = lacking.filter { $0.source == .variable && Set(family).isSubset(of: $0.words) }
    guard service.image?.value == server.image?.value, named.count == 1, !family.isEmpty,
      let last = named[0].words.lastIndex(where: family.contains)
    else { return nil }
    let name = (family + named[0].words[(last + 1)...]).joined(separator: "_")
    guard service[environment: name] == nil else { return nil }
    var setting = Setting(
      name, "", of: service.name, .unwritten, at: connection.host.setting.origin)
    setting.index = -1
    return (setting, named[0])
  }

  /// Whether a setting is a secret that redaction hides; `AUTH` is also the key of plain modes.
  private static func isSecret(_ setting: Setting) -> Bool {
    SecretName.isSecret(setting.name)
      || setting.words.contains("AUTH")
        && Redactor().holdsSecret("\(setting.name): \(setting.text)")
  }

  /// The secrets of a service that are no part of a login to a third one.
  private func secrets(of service: ComposeService) -> [Setting] {
    let logins = stack.connections(of: service).filter { connection in
      stack.server(of: connection).map { stack.accounts(of: $0) != nil } ?? true
    }
    let used = Set(logins.flatMap(\.values).map(\.setting.index))
    return Array(
      stack.settings(of: service.name).filter { setting in
        Self.isSecret(setting)
          && setting.text.count >= 6
          && setting.source != .unwritten && !setting.text.contains("/") && setting.value.isLiteral
          && !used.contains(setting.index)
      }.prefix(32))
  }
}
