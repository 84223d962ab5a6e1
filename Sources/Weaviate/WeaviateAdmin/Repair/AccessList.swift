import JSON
import Weaviate

/// The users, roles and aliases of one node; RAFT holds them, so an emptied node loses them.
struct AccessList: Equatable, Sendable {
  struct User: Equatable, Sendable {
    var name: String
    var roles: [String]
    var isActive: Bool
    /// Whether the server made its key; other keys are in the node's settings.
    var isDynamic: Bool
    /// Tells apart the users of one name that separate clusters made.
    var created: String
  }

  /// The responses of `/v1/users/db`, `/v1/authz/roles` and `/v1/aliases`, without any part of a key.
  let json: JSONValue

  private static let builtInRoles: Set<String> = ["admin", "read-only", "root", "viewer"]

  init(_ json: JSONValue) { self.json = json }

  var users: [User] {
    (json["users"]?.elements ?? []).compactMap { user in
      guard let name = user["userId"]?.string else { return nil }
      return User(
        name: name, roles: (user["roles"]?.elements ?? []).compactMap(\.string),
        isActive: user["active"]?.bool ?? true, isDynamic: user["dbUserType"]?.string == "db_user",
        created: user["createdAt"]?.string ?? "")
    }
  }

  /// The roles that users made.
  var roles: [JSONValue] {
    (json["roles"]?.elements ?? []).filter { !Self.builtInRoles.contains($0["name"]?.string ?? "") }
  }

  var aliases: [JSONValue] { json["aliases"]?["aliases"]?.elements ?? [] }

  /// The permissions of a role that a user made, in any order; nil for any other role.
  func permissions(of role: String) -> Set<String>? {
    roles.first { $0["name"]?.string == role }.map {
      Set(($0["permissions"]?.elements ?? []).map(\.line))
    }
  }

  func hasKey(of user: User) -> Bool {
    !user.isDynamic || users.contains { $0.name == user.name && $0.created == user.created }
  }
}

extension Inventory {
  /// Names the users that only the nodes to set aside know; nil if there are none.
  func keyWarning(aside: [String]) -> String? {
    let kept: [AccessList] = access.filter { !aside.contains($0.key) }.map(\.value)
    let losing = aside.flatMap { access[$0]?.users ?? [] }.filter { user in
      user.isDynamic && !kept.contains { $0.hasKey(of: user) }
    }
    guard !losing.isEmpty else { return nil }
    return "These users will lose their API keys, which cannot be copied: "
      + "\(Set(losing.map(\.name)).sorted().joined(separator: ", ")). The repair ends with the "
      + "requests that recreate them."
  }
}
