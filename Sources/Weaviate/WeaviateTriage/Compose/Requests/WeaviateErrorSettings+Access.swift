import Basics
import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Errors of authentication and authorization.
extension WeaviateErrorSettings {
  private static let enabled = "AUTHENTICATION_APIKEY_ENABLED"
  private static let keys = "AUTHENTICATION_APIKEY_ALLOWED_KEYS"
  private static let users = "AUTHENTICATION_APIKEY_USERS"
  private static let fileOption = "--config-file"

  var accessFindings: [Finding] {
    nodes(errors("auth/keys-invalid")).compactMap(keyLists) + keysOff + clientKeys
      + nodes(errors("auth/forbidden", "auth/denied")).compactMap(permissions) + roles
      + unsentKeys
  }

  private func keyLists(_ node: WeaviateNode) -> Finding? {
    guard node.isOn(Self.enabled) else { return nil }
    guard let keys = node.setting(Self.keys) else {
      return missing("key-lists", Self.keys, on: node)
    }
    guard node.setting(Self.users) == nil else { return nil }
    // With roles, the user's name decides what a key may do, so only a listed name can be right.
    let listed = ["ADMINLIST_USERS", "RBAC_ROOT_USERS", "ADMIN_USERS"]
      .flatMap { node.setting("AUTHORIZATION_\($0)")?.list ?? [] }
    let isUnambiguous = listed.count == 1 && keys.list.count == 1
    let user: String? = listed.isEmpty ? "user" : isUnambiguous ? listed[0] : nil
    return missing(
      "key-lists", Self.users, on: node, fixes: [user.flatMap { node.change(Self.users, to: $0) }])
  }

  /// A client sends a key to a node without keys: the node gets that key.
  private var keysOff: [Finding] {
    let errors = errors("auth/credentials-not-expected")
    let sent = clients(errors).compactMap(Self.key).filter { !$0.value.isEmpty }
    return nodes(errors).filter { !$0.isOn(Self.enabled) }.map { node in
      if let unread = unreadLoginFile(of: node) { return unread }
      var fixes = [node.change(Self.enabled, to: "true")]
      if node.setting(Self.keys) == nil {
        let key = Set(sent.map(\.value)).count == 1 ? sent.first : nil
        fixes.append(key?.copy(to: node.service, as: Self.keys))
      }
      if node.setting(Self.users) == nil { fixes.append(node.change(Self.users, to: "user")) }
      // Anonymous access is the default only while no other method is on; other clients rely on it.
      let anonymous = "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED"
      // The variable would override a file of settings.
      if node.isOpen, node.setting(anonymous) == nil, node.service.option(Self.fileOption) == nil {
        fixes.append(node.change(anonymous, to: "true"))
      }
      return missing("keys-off", Self.enabled, on: node, fixes: fixes.contains(nil) ? [] : fixes)
    }
  }

  /// A mounted file with the settings of the login, to which the node's command does not lead.
  private func unreadLoginFile(of node: WeaviateNode) -> Finding? {
    let service: ComposeService = node.service
    let named: String? = service.option(Self.fileOption)
    let files: [MountedFile] = stack.mountedFiles(of: service).filter { file in
      ["anonymous_access", "apikey"].contains { key in file.bytes.contains(Array(key.utf8)) }
    }
    guard let file = files.first, !files.contains(where: { $0.target == named }) else { return nil }
    var change: SettingChange?
    if let named, files.count == 1, service.mount(holding: named) == nil {
      change = service.changingCommand(from: named, to: file.target)
    }
    let title: String =
      named.map { "\(Self.fileOption) is \($0), but the file is mounted at \(file.target)" }
      ?? "No \(Self.fileOption) names \(file.target)"
    return rule("config-file", title).finding(
      .info, service, title, at: [service.evidence(of: "command")],
      values: ["object": [Self.fileOption], "path": [file.target]], fixes: [change])
  }

  /// A client sends no key, or one that the node does not list.
  private var clientKeys: [Finding] {
    let errors = errors("auth/key-refused", "auth/anonymous-refused")
    guard let node = nodes(errors).first, let allowed = node.setting(Self.keys)?.list,
      let list = node.service[environment: Self.keys]
    else { return [] }
    let trimmed = allowed.map { $0.filter { $0 != " " } }
    return clients(errors).flatMap { client -> [Finding] in
      guard let key = Self.key(of: client), !allowed.contains(key.value) else { return [] }
      if !key.value.isEmpty, trimmed.contains(key.value) {
        return nodes(errors).map { node in
          finding(
            "client-key", node.service, "\(Self.keys) has spaces, which become part of the keys",
            objects: [Self.keys],
            fixes: [node.change(Self.keys, to: trimmed.joined(separator: ","))])
        }
      }
      // Of several keys, or with users in the database, the right one cannot be known.
      let isOnlyKey = allowed.count == 1 && !node.hasUnlistedKeys
      return [
        finding(
          "client-key", client,
          "\(key.name) of \(client.name) is "
            + (key.value.isEmpty ? "empty" : "not in \(Self.keys) of \(node.service.name)"),
          objects: [key.name], fixes: [isOnlyKey ? list.copy(to: client, as: key.name) : nil])
      ]
    }
  }

  /// A client without a key may not do its work; which key it gets is the owner's decision.
  private var unsentKeys: [Finding] {
    clients(errors("auth/anonymous-forbidden")).map { client in
      let key: EnvironmentVariable? = Self.key(of: client)
      let title: String? = key.map { key in
        "\(key.name) of \(client.name) is " + (key.value.isEmpty ? "empty" : "not sent")
      }
      var found = finding(
        "key-not-sent", client, title ?? "\(client.name) sends no key",
        objects: key.map { [$0.name] } ?? [])
      found.values["variable"] = key.map { [$0.name] }
      return found
    }
  }

  /// The only variable that looks like a client's key for Weaviate, such as `WEAVIATE_KEY`.
  private static func key(of client: ComposeService) -> EnvironmentVariable? {
    let keys = client.environment.filter { variable in
      let name = variable.name.uppercased()
      return ["WEAVIATE", "WCD_", "WCS_"].contains { name.contains($0) }
        && ["KEY", "TOKEN"].contains(where: name.hasSuffix)
    }
    return keys.count == 1 ? keys[0] : nil
  }

  /// The user and the permission that no role of it has.
  private var roles: [Finding] {
    let all: [Finding] = errors("auth/forbidden", "auth/denied").filter { $0.values["user"] != nil }
    // A node also logs the users that it refuses rightly; a client logs only its own.
    let ofClients = all.filter { error in clients(all).contains { $0.name == error.subject?.name } }
    let errors: [Finding] = ofClients.isEmpty ? all : ofClients
    let users = Set(errors.flatMap { $0.values["user"] ?? [] })
    guard users.count == 1, let user = users.first,
      let node = nodes(errors).first(where: \.hasRoles), permissions(node) == nil
    else { return [] }
    let lacking = errors.lazy.flatMap { $0.values["permission"] ?? [] }.compactMap(Permission.init)
      .first
    let permission: String? = lacking?.phrase
    var found = finding(
      "role", node.service, "No role of \(user) allows \(permission ?? "its request")",
      objects: ["AUTHORIZATION_RBAC_ENABLED"])
    found.values["object"] = [user]
    found.values["user"] = [user]
    found.values["needed"] = [permission ?? "its request"]
    found.values["request"] = lacking?.requestBody.map { [$0 + (lacking?.excess ?? "")] }
    return [found]
  }

  /// Only a misspelled list is corrected: to grant a right is the owner's decision.
  private func permissions(_ node: WeaviateNode) -> Finding? {
    if let wrong = node.misspellings.first(where: { $0.intended.hasPrefix("AUTHORIZATION_") }) {
      return missing("permissions", wrong.intended, on: node)
    }
    guard node.isOn("AUTHORIZATION_ADMINLIST_ENABLED") else { return nil }
    let lists = ["AUTHORIZATION_ADMINLIST_USERS", "AUTHORIZATION_ADMINLIST_READONLY_USERS"]
    return finding(
      "permissions", node.service,
      "\(node.service.name) lets only \(lists[0]) write, and only \(lists[1]) read besides",
      objects: lists)
  }
}

extension ComposeService {
  /// The command with another path; nil if it has a variable, or a word would need quotes.
  fileprivate func changingCommand(from old: String, to new: String) -> SettingChange? {
    guard let written = node["command"], let words = command?.value,
      ([written] + written.items).allSatisfy(\.variables.isEmpty),
      (words + [new]).allSatisfy({ $0.allSatisfy { $0.isAlphanumeric(or: "_-./=:") } })
    else { return nil }
    let changed: [String] = words.map { $0.replacing(old, with: new) }
    let list: String = "[" + changed.map { "'\($0)'" }.joined(separator: ", ") + "]"
    return SettingChange(
      service: name, path: "command",
      value: written.text == nil ? list : changed.joined(separator: " "))
  }
}

/// One action on one collection, as a refusal names it.
private struct Permission {
  private let action: Substring
  private let domain: Substring?
  private let collection: Substring?
  private let tenant: Substring?

  /// The domains whose permissions are limited by a collection alone, or also by a tenant.
  private static let tenantDomains: Set<Substring> = ["data", "tenants"]
  private static let domains: Set<Substring> = tenantDomains.union(["collections", "backups"])

  /// Reads `create_data [[Domain: data, Collection: Policy, Tenant: *]]`.
  init?(_ text: String) {
    func value(of label: String) -> Substring? {
      guard let end = text.firstRange(of: "\(label): ")?.upperBound else { return nil }
      let name: Substring = text[end...].prefix { $0.isAlphanumeric(or: "_-") }
      return name.isEmpty ? nil : name
    }
    action = text.prefix { $0.isAlphanumeric(or: "_") }
    guard !action.isEmpty else { return nil }
    (domain, collection, tenant) = (
      value(of: "Domain"), value(of: "Collection"), value(of: "Tenant")
    )
  }

  var phrase: String { collection.map { "\(action) on \($0)" } ?? String(action) }

  /// The API knows one action for backups, whichever a refusal names.
  private var concernsBackups: Bool { domain == "backups" }

  /// What the request allows besides, as the end of a sentence.
  var excess: String { concernsBackups ? ", which also allows restores" : "" }

  /// The body of the narrowest `add-permissions` that allows this; nil for other kinds of permission.
  var requestBody: String? {
    guard let domain, Self.domains.contains(domain), let collection else { return nil }
    let limit: String? =
      Self.tenantDomains.contains(domain) ? tenant.map { #", "tenant": "\#($0)""# } : nil
    let scope = #"{"collection": "\#(collection)"\#(limit ?? "")}"#
    let granted: Substring = concernsBackups ? "manage_backups" : action
    return #"{"permissions": [{"action": "\#(granted)", "\#(domain)": \#(scope)}]}"#
  }
}
