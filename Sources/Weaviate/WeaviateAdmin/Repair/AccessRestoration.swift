import Basics
import JSON

/// What the users of emptied nodes lack in the cluster, and the requests that give it back.
///
/// No request lets a key do more than before. A role goes only to a user who is proven to be the
/// old one, or whom the same line has just created, and only if it allows what it did.
struct AccessRestoration {
  /// A POST request below `/v1/`.
  struct Request: Hashable {
    var path: String
    var body: String = "{}"
  }

  /// All that is missing, for the last line.
  private(set) var phrases: [String] = []
  /// The requests for each user; one may follow only if the one before has succeeded.
  private(set) var requests: [[Request]] = []
  /// The aliases that lead to another collection than they did.
  private(set) var redirections: [String] = []
  /// The roles that a user does not get, each with the reason.
  private(set) var withheld: [String] = []
  private(set) var needsNewKeys: Bool = false
  /// The collections of the cluster that only share their name with one left in the old data.
  var namesakes: [String] = []

  private let present: AccessList
  private let presentUsers: [AccessList.User]
  private let nodes: [RepairNode]
  /// The names that belong to somebody who was in the cluster first, or who gets them first.
  private var taken: Set<String>
  /// The dynamic users that were dealt with; the nodes of one old cluster all list them.
  private var handled: Set<[String]> = []

  /// `kept` are the users that the cluster had before any request was printed.
  init(present: AccessList, kept: [AccessList.User], nodes: [RepairNode]) {
    (self.present, presentUsers, self.nodes) = (present, present.users, nodes)
    taken = Set(kept.filter { $0.kind != .oidc }.map(\.name))
  }

  mutating func add(_ old: AccessList, of service: String, mayBeMerged: Bool = false) {
    for role in old.roleNames where present.equivalent(of: role, in: old) == nil {
      phrases.append("the role \(role) of \(service) was not copied")
    }
    for (alias, collection) in old.aliasTargets.sorted(by: <) {
      switch present.aliasTargets[alias] {
      case collection: break
      case nil: phrases.append("the alias \(alias) of \(collection) was not copied")
      case let other?:
        redirections.append(
          "the alias \(alias) now leads to \(other), and led to \(collection) on \(service)")
      }
    }
    for user in old.users {
      let due: [String] = dueRoles(of: user, in: old)
      let roles: [String] = due.compactMap { present.equivalent(of: $0, in: old) }
      if roles.count < due.count { phrases.append(Self.lack(of: user.name)) }
      let current: AccessList.User? = presentUsers.first(where: user.sharesName)
      if isSame(user, of: service, as: current) {
        var lacking: [String] = roles.filter { current?.roles.contains($0) != true }
        // In a merge, a node applies its leader's assignment to its own role of the same name.
        for role in current?.roles ?? [] where mayBeMerged {
          guard let copy = present.equivalent(of: role, in: old), lacking.contains(copy) else {
            continue
          }
          lacking.removeAll { $0 == copy }
          withheld.append(
            "the user \(user.name) does not get \(copy), which only a merge may have given")
        }
        guard !lacking.isEmpty else { continue }
        phrases.append(Self.lack(of: user.name))
        requests.append([Self.assignment(of: lacking, to: user.name, user.kind)])
      } else if user.kind == .dynamic {
        recreate(user, of: service, with: roles)
      } else if !roles.isEmpty {
        phrases.append(
          "the user \(user.name) of \(service) lacks roles, since another key has that name too")
      }
    }
  }

  /// The roles of a user without those that would open another collection than they did.
  private mutating func dueRoles(of user: AccessList.User, in old: AccessList) -> [String] {
    var due: [String] = []
    for role in user.assignedRoles {
      if let other = namesakes.first(where: { old.role(role, mayName: $0) }) {
        withheld.append(
          "the user \(user.name) is not given \(role), since \(other) is another collection now")
      } else {
        due.append(role)
      }
    }
    return due
  }

  /// Whether the name stands for nobody else in the cluster.
  private func isSame(_ user: AccessList.User, of service: String, as current: AccessList.User?)
    -> Bool
  {
    switch user.kind {
    case .oidc: return true
    case .dynamic: return present.hasKey(of: user)
    case .fixed:
      let own: Set<Substring> =
        nodes.first { $0.service == service }?.staticKeys(of: user.name) ?? []
      return current?.kind != .dynamic
        && nodes.allSatisfy { $0.staticKeys(of: user.name).isSubset(of: own) }
    }
  }

  private mutating func recreate(_ user: AccessList.User, of service: String, with roles: [String])
  {
    guard handled.insert([user.name, user.created]).inserted else { return }
    let isClash: Bool = taken.contains(user.name)
    let name: String = isClash ? AccessList.renamed(user.name, of: service) : user.name
    let isFree: Bool = taken.insert(name).inserted
    let existing: AccessList.User? = presentUsers.first { $0.name == name && $0.kind != .oidc }
    // Somebody has created the user since; nothing proves that it was our request.
    if isFree, let existing {
      if !Set(roles).isSubset(of: existing.roles) { phrases.append(Self.lack(of: name)) }
      return
    }
    let clash: String =
      isClash ? " (that of \(service); the name belongs to somebody else in the cluster)" : ""
    phrases.append("the user \(user.name) needs a new API key\(clash)")
    needsNewKeys = true
    guard isFree else { return }
    var chain: [Request] = [Request(path: "users/db/\(name.percentEncoded)")]
    if !user.isActive { chain.append(Request(path: "users/db/\(name.percentEncoded)/deactivate")) }
    if !roles.isEmpty { chain.insert(Self.assignment(of: roles, to: name, .dynamic), at: 1) }
    requests.append(chain)
  }

  private static func lack(of name: String) -> String { "the user \(name) lacks roles" }

  private static func assignment(of roles: [String], to name: String, _ kind: AccessList.Kind)
    -> Request
  {
    let body = JSONValue.object([
      "roles": .array(roles.map(JSONValue.string)),
      "userType": .string(kind == .oidc ? "oidc" : "db"),
    ])
    return Request(path: "authz/users/\(name.percentEncoded)/assign", body: body.line)
  }
}
