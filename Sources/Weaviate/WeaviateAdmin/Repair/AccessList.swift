import Basics
import JSON
import Weaviate

/// The users, roles and aliases of one node; RAFT holds them, so an emptied node loses them.
struct AccessList: Equatable, Sendable {
  /// Where the key of a user comes from; the raw value is the server's word.
  enum Kind: String {
    /// The server made it, and RAFT holds it.
    case dynamic = "db_user"
    /// It is in the node's settings.
    case fixed = "db_env_user"
    case oidc
  }

  struct User: Equatable, Sendable {
    var name: String
    var roles: [String]
    var isActive: Bool
    var kind: Kind
    /// Tells apart the users of one name that separate clusters made.
    var created: String

    /// The roles that a request can give; the other two come from the settings.
    var assignedRoles: [String] { roles.filter { $0 != "root" && $0 != "read-only" } }
  }

  /// The responses of `/v1/users/db`, `/v1/authz/roles` and `/v1/aliases`, and by role those of its
  /// `user-assignments`, without any part of a key.
  let json: JSONValue

  static let builtInRoles: Set<String> = ["admin", "read-only", "root", "viewer"]

  init(_ json: JSONValue) { self.json = json }

  /// The listed users, and those that only a role names: static ones while dynamic users are off.
  var users: [User] {
    var all: [User] = (json["users"]?.elements ?? []).compactMap { user in
      guard let name = user["userId"]?.string else { return nil }
      return User(
        name: name, roles: (user["roles"]?.elements ?? []).compactMap(\.string),
        isActive: user["active"]?.bool ?? true,
        kind: Kind(rawValue: user["dbUserType"]?.string ?? "") ?? .fixed,
        created: user["createdAt"]?.string ?? "")
    }
    for (role, holders) in (json["assignments"]?.members ?? [:]).sorted(by: { $0.key < $1.key }) {
      for holder in holders.elements {
        // Before 1.30 the list has only names.
        guard let name = holder["userId"]?.string ?? holder.string else { continue }
        let kind: Kind = Kind(rawValue: holder["userType"]?.string ?? "") ?? .fixed
        let user = User(name: name, roles: [role], isActive: true, kind: kind, created: "")
        if let index = all.firstIndex(where: user.sharesName) {
          all[index].roles = (all[index].roles + [role]).distinct()
        } else {
          all.append(user)
        }
      }
    }
    return all
  }

  /// The names of all roles; with RBAC, only a key that may not read them gets none.
  var roleNames: [String] { (json["roles"]?.elements ?? []).compactMap { $0["name"]?.string } }

  /// The roles that users made.
  var roles: [JSONValue] {
    (json["roles"]?.elements ?? []).filter { !Self.builtInRoles.contains($0["name"]?.string ?? "") }
  }

  var aliases: [JSONValue] { json["aliases"]?["aliases"]?.elements ?? [] }

  /// The collection of each alias.
  var aliasTargets: [String: String] {
    Dictionary(aliases.map { ($0["alias"]?.string ?? "", $0["class"]?.string ?? "") }) { $1 }
  }

  /// The permissions of a role that a user made, in any order; nil for any other role.
  func permissions(of role: String) -> Set<String>? {
    roles.first { $0["name"]?.string == role }.map {
      Set(($0["permissions"]?.elements ?? []).map(\.line))
    }
  }

  /// Whether a permission of a role is for a collection, by its name or by a pattern short of all.
  func role(_ role: String, mayName collection: String) -> Bool {
    let permissions = roles.first { $0["name"]?.string == role }?["permissions"]?.elements ?? []
    let scopes: [JSONValue] = permissions.flatMap(\.members.values)
    return scopes.compactMap { $0["collection"]?.string?.lowercased() }.contains { pattern in
      guard !NodeQuery.isPlain(pattern) else { return pattern == collection.lowercased() }
      // A pattern is a regular expression, of which only the literal start is compared.
      let start: Substring = pattern.prefix { $0.isAlphanumeric(or: "_") }
      return pattern != "*" && (pattern.contains("|") || collection.lowercased().hasPrefix(start))
    }
  }

  /// The role here that allows exactly what one of another list did: itself, or its renamed copy.
  func equivalent(of role: String, in old: AccessList) -> String? {
    guard !Self.builtInRoles.contains(role) else { return role }
    guard let wanted = old.permissions(of: role) else { return nil }
    return ([role] + roleNames.filter { $0.hasPrefix("\(role)-of-") })
      .first { permissions(of: $0) == wanted }
  }

  /// The name for a role or user of a node whose own name means something else in the cluster.
  static func renamed(_ name: String, of service: String) -> String {
    "\(name)-of-\(service.filter { $0.isAlphanumeric(or: "_-") })"
  }

  func hasKey(of user: User) -> Bool {
    users.contains { $0.kind == .dynamic && $0.name == user.name && $0.created == user.created }
  }
}

extension AccessList.User {
  /// Users of OIDC have names of their own.
  func sharesName(with other: Self) -> Bool {
    name == other.name && (kind == .oidc) == (other.kind == .oidc)
  }
}

extension Inventory {
  /// Says who loses access if these nodes are set aside, for which that is unknown, and which aliases clash.
  func accessWarnings(aside: [RepairNode]) -> [String] {
    let kept: [AccessList] = access.filter { !aside.services.contains($0.key) }.map(\.value)
    let users: [AccessList.User] = aside.flatMap { access[$0.service]?.users ?? [] }
    let keyless = users.filter { user in
      user.kind == .dynamic && !kept.contains { $0.hasKey(of: user) }
    }
    let roleless = users.filter { user in
      let keptRoles: [String] = kept.flatMap(\.users).filter(user.sharesName).flatMap(\.roles)
      return user.kind != .dynamic && !Set(user.assignedRoles).isSubset(of: keptRoles)
    }
    let unknown: [RepairNode] = aside.filter { $0.storesAccess && access[$0.service] == nil }
    let groups: [(names: [String], sentence: String)] = [
      (keyless.map(\.name), "These users will lose their API keys, which cannot be copied"),
      (roleless.map(\.name), "These users will lose roles"),
      (unknown.services, "Keys and roles cannot be listed yet, and may be lost, on"),
    ]
    let sentences: [String] = groups.filter { !$0.names.isEmpty }.map {
      "\($0.sentence): \(Set($0.names).sorted().joined(separator: ", "))."
    }
    let ending: [String] =
      sentences.isEmpty ? [] : ["The repair ends with the requests that restore them."]
    let targets = Dictionary(grouping: access.values.flatMap(\.aliasTargets), by: \.key)
      .mapValues { Set($0.map(\.value)).sorted() }
    let clashes: [String] = targets.filter { $0.value.count > 1 }.map { alias, collections in
      "The alias \(alias) leads to \(collections.joined(separator: " or ")), depending on the node. "
        + "Only one can stay, so the clients stay stopped until you have chosen."
    }
    return sentences + ending + clashes.sorted() + widenedRoles
  }

  /// A sentence for each assigned role that also fits collections of other nodes.
  var widenedRoles: [String] {
    let all = Set(settings().keys)
    var sentences: Set<String> = []
    for (service, list) in access where schemas[service] != nil {
      let foreign: [String] = all.subtracting(names(on: service)).sorted()
      for role in list.roleNames {
        let covered: [String] = foreign.filter { list.role(role, mayName: $0) }
        let holders: [String] = list.users.filter { $0.roles.contains(role) }.map(\.name)
        guard !covered.isEmpty, !holders.isEmpty else { continue }
        sentences.insert(
          "In the joined cluster, the role \(role) of \(holders.sorted().listed(max: 5)) may also "
            + "cover \(covered.listed(max: 10)); narrow its pattern if that is not intended.")
      }
    }
    return sentences.sorted()
  }
}

extension RepairNode {
  /// Whether its RAFT state can hold users or roles.
  var storesAccess: Bool { Self.storesAccess { environment[$0] } }
  var hasRBAC: Bool { Self.rbacSwitches.contains(where: isOn) }

  private static let rbacSwitches: [String] = [
    "AUTHORIZATION_RBAC_ENABLED", "AUTHORIZATION_ENABLE_RBAC",
  ]

  /// Whether the RAFT state of a node with these variables can hold users or roles.
  package static func storesAccess(_ variable: (String) -> String?) -> Bool {
    (rbacSwitches + ["AUTHENTICATION_DB_USERS_ENABLED"]).map(variable).contains(where: isTrue)
  }
}
