import WeaviateCopy
import Basics
import JSON
import Weaviate

/// Carrying the users, roles and aliases of emptied nodes into the cluster.
extension ClusterRepair {
  /// What a node lists; nil if it cannot answer now, and empty for a version without these lists.
  func access(of node: RepairNode) throws -> AccessList? {
    var lists: [String: JSONValue] = [:]
    for (name, path) in ["users": "users/db", "roles": "authz/roles", "aliases": "aliases"] {
      let response = try send(node, "/v1/\(path)", isOptional: true)
      guard !response.isUnavailable, response.status != 500 else { return nil }
      guard response.status == 200 else { continue }
      lists[name] = JSONValue(response.body, leavingOut: ["apiKeyFirstLetters", "lastUsedAt"])
    }
    return AccessList(.object(lists))
  }

  /// What the user has to know before these nodes are set aside; it changes nothing.
  package func keyWarning(settingAside wanted: [RepairNode]) throws -> String? {
    var found = Inventory()
    for node in nodes { found.access[node.service] = try access(of: node) }
    if let warning = found.keyWarning(aside: wanted.services) { return warning }
    // A key without the permission gets an empty list.
    let unknown = wanted.filter {
      $0.isOn("AUTHENTICATION_DB_USERS_ENABLED") && found.access[$0.service]?.users.isEmpty != false
    }
    return unknown.isEmpty
      ? nil
      : "No users are listed on \(unknown.list); any that exist only there lose their API keys."
  }

  /// The lists of the nodes that did not keep their data.
  private func oldAccess(_ journal: RepairJournal) -> [AccessList] {
    journal.inventory.access.sorted { $0.key < $1.key }
      .filter { journal.aside.contains($0.key) || !nodes.services.contains($0.key) }.map(\.value)
  }

  /// Creates the roles and aliases that the cluster lacks; `verify` names those that it refuses.
  func copyAccess(to target: RepairNode) throws {
    let journal = try journal()
    for old in oldAccess(journal) where !old.roles.isEmpty || !old.aliases.isEmpty {
      let present = try access(of: target) ?? AccessList(.null)
      for role in old.roles where present.permissions(of: role["name"]?.string ?? "") == nil {
        _ = try send(target, "/v1/authz/roles", .post, body: role.line, isOptional: true)
      }
      // The alias of a collection that was left would lead to other objects than before.
      for alias in old.aliases
      where !present.aliases.contains(alias) && !journal.isLeft(alias["class"]?.string ?? "") {
        _ = try send(target, "/v1/aliases", .post, body: alias.line, isOptional: true)
      }
    }
  }

  /// Prints the requests that restore users, and returns a phrase for all that the cluster lacks.
  func missingAccess(_ journal: RepairJournal) throws -> [String] {
    let lists = oldAccess(journal)
    guard !lists.isEmpty else { return [] }
    let present = try access(of: nodes[0]) ?? AccessList(.null)
    var (phrases, requests) = ([String](), [String]())
    for old in lists {
      let differing: [String] = old.roles.compactMap { $0["name"]?.string }
        .filter { old.permissions(of: $0) != present.permissions(of: $0) }
      phrases += differing.map { "the role \($0) is not as \(journalPath) lists it" }
      phrases += old.aliases.filter { !present.aliases.contains($0) }.map {
        "the alias \($0["alias"]?.string ?? "") of \($0["class"]?.string ?? "") was not copied"
      }
      for var user in old.users {
        // A role of the same name may allow more than the user had.
        user.roles.removeAll(where: differing.contains)
        let current = present.users.first { $0.name == user.name }
        let own = restoration(of: user, current: current)
        requests += own
        if user.isDynamic, current == nil || journal.isOpen && !present.hasKey(of: user) {
          phrases.append("the user \(user.name) needs a new API key")
        } else if !own.isEmpty {
          phrases.append("the user \(user.name) lacks roles")
        }
      }
    }
    if !requests.isEmpty {
      host.log("to restore the users; each new one is answered with its key:")
    }
    for request in requests.distinct() { host.log("  \(request)") }
    return phrases.distinct()
  }

  private func restoration(of user: AccessList.User, current: AccessList.User?) -> [String] {
    let name: String = user.name.percentEncoded
    let roles: [String] = user.roles.filter { $0 != "root" && current?.roles.contains($0) != true }
    let isNew: Bool = user.isDynamic && current == nil
    var calls: [(path: String, body: String)] = isNew ? [("users/db/\(name)", "{}")] : []
    if !roles.isEmpty {
      let body = JSONOutput.members(["roles": .strings(roles), "userType": "db"])
      calls.append(("authz/users/\(name)/assign", body.line))
    }
    if isNew, !user.isActive { calls.append(("users/db/\(name)/deactivate", "{}")) }
    return calls.map { path, body in
      #"curl -sS -H "Authorization: Bearer $WEAVIATE_API_KEY" -H 'Content-Type: application/json' "#
        + Self.shellLine(["-d", body, "\(printedBase(of: nodes[0]))/v1/\(path)"])
    }
  }
}
