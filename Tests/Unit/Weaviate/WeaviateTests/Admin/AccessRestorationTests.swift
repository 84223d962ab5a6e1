@testable import WeaviateAdmin
import JSON
import Testing

struct AccessRestorationTests {
  private static func list(_ members: String) -> AccessList {
    AccessList(JSONValue("{\(members)}".utf8) ?? .null)
  }

  private static func bob(created: String, role: String = "admin") -> String {
    #""users":[{"userId":"bob","dbUserType":"db_user","createdAt":"\#(created)","roles":["\#(role)"]}]"#
  }

  private static func role(_ name: String, _ action: String) -> String {
    #"{"name":"\#(name)","permissions":[{"action":"\#(action)"}]}"#
  }

  private static let staticViewer =
    #""assignments":{"viewer":[{"userId":"dave","userType":"db_env_user"}]}"#

  private static func node(_ service: String, key: String = "k") -> RepairNode {
    var node = RepairNode(service: service, config: .null)
    node.environment = [
      "AUTHENTICATION_APIKEY_USERS": "boss,dave", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "r,\(key)",
      "AUTHORIZATION_RBAC_ENABLED": "true",
    ]
    return node
  }

  /// The restoration of the old lists of b and c, in a cluster that has kept those of a.
  private func restoration(_ old: String..., present: String = "", keyOnA: String = "k")
    -> AccessRestoration
  {
    let nodes = [Self.node("a", key: keyOnA), Self.node("b"), Self.node("c")]
    var result = AccessRestoration(
      present: Self.list(present), kept: Self.list(present).users, nodes: nodes)
    for (service, members) in zip(["b", "c"], old) { result.add(Self.list(members), of: service) }
    return result
  }

  private func paths(_ restoration: AccessRestoration) -> [[String]] {
    restoration.requests.map { $0.map(\.path) }
  }

  @Test func aUserOfTheSameNameOnTheKeptNodeGetsNothing() {
    let result = restoration(
      Self.bob(created: "2"), present: Self.bob(created: "1", role: "viewer"))
    #expect(paths(result) == [["users/db/bob-of-b", "authz/users/bob-of-b/assign"]])
    #expect(result.phrases.joined().contains("somebody else"))
  }

  @Test(arguments: [("Notes", false), ("No*", false), ("Note", true), ("Or*", true), ("*", true)])
  func noRoleIsGivenForAnotherCollectionOfTheSameName(pattern: String, isGiven: Bool) {
    let role = #""roles":[{"name":"r","permissions":[{"data":{"collection":"\#(pattern)"}}]}]"#
    let holder = #""assignments":{"r":[{"userId":"dave","userType":"db_env_user"}]}"#
    var result = AccessRestoration(present: Self.list(role), kept: [], nodes: [Self.node("b")])
    result.namesakes = ["Notes"]
    result.add(Self.list("\(role),\(holder)"), of: "b")
    #expect(result.requests.isEmpty != isGiven && result.withheld.isEmpty == isGiven)
  }

  @Test(arguments: [("M*", true), ("Memos", false)])
  func aPatternThatFitsMoreCollectionsIsNamed(pattern: String, isNamed: Bool) {
    let role = #""roles":[{"name":"r","permissions":[{"data":{"collection":"\#(pattern)"}}]}]"#
    var inventory = Inventory(access: ["b": Self.list(role + #","assignments":{"r":["erin"]}"#)])
    inventory.schemas = ["a": "Main", "b": "Memos"].mapValues { [.object(["class": .string($0)])] }
    #expect(inventory.widenedRoles.joined().contains("of erin may also cover Main") == isNamed)
  }

  @Test func theSameUserGetsTheMissingRole() {
    let result = restoration(
      Self.bob(created: "1"), present: Self.bob(created: "1", role: "viewer"))
    #expect(paths(result) == [["authz/users/bob/assign"]])
  }

  @Test(arguments: [("1", ["users/db/bob"]), ("2", ["users/db/bob", "users/db/bob-of-c"])])
  func usersOfTwoOldClustersStayApart(created: String, made: [String]) {
    let result = restoration(Self.bob(created: "1"), Self.bob(created: created))
    #expect(paths(result).map { $0[0] } == made)
  }

  @Test(arguments: [("k", 1), ("other", 0)])
  func aStaticUserGetsRolesOnlyWithTheSameKeyEverywhere(key: String, requests: Int) {
    let result = restoration(Self.staticViewer, keyOnA: key)
    #expect(result.requests.count == requests && result.phrases.joined().contains("dave"))
  }

  @Test(
    arguments: [
      ([("r", "read_data")], "r"), ([("r", "delete_data")], nil),
      ([("r", "delete_data"), ("r-of-b", "read_data")], "r-of-b"),
    ] as [([(String, String)], String?)])
  func aUserGetsNoRoleThatAllowsSomethingElse(roles: [(String, String)], assigned: String?) {
    let old = Self.bob(created: "1", role: "r") + #","roles":[\#(Self.role("r", "read_data"))]"#
    let present = #""roles":[\#(roles.map(Self.role).joined(separator: ","))]"#
    let body: String? = restoration(old, present: present).requests.first?.dropFirst().first?.body
    #expect(body == assigned.map { #"{"roles":["\#($0)"],"userType":"db"}"# })
  }

  @Test(arguments: [("1", false), ("2", true)])
  func aUserKeepsTheKeyThatAKeptNodeHas(created: String, isNamed: Bool) {
    let lists = [
      "a": Self.list(Self.bob(created: "1")), "b": Self.list(Self.bob(created: created)),
    ]
    #expect(Inventory(access: lists).accessWarnings(aside: [Self.node("b")]).isEmpty != isNamed)
  }

  @Test(arguments: [("Main", false), ("Orders", true)])
  func anAliasWithTwoTargetsIsNamedBeforeAndAfter(target: String, isClash: Bool) {
    let texts = ["Main", target].map {
      #""aliases":{"aliases":[{"alias":"Now","class":"\#($0)"}]}"#
    }
    let inventory = Inventory(access: ["a": Self.list(texts[0]), "b": Self.list(texts[1])])
    #expect(inventory.accessWarnings(aside: [Self.node("b")]).isEmpty != isClash)
    #expect(restoration(texts[1], present: texts[0]).redirections.isEmpty != isClash)
  }

  @Test(arguments: [true, false]) func aRightThatAMergeMayHaveGivenIsNotSpread(isMerged: Bool) {
    let bob: String = Self.bob(created: "1", role: "r")
    let roles = "\(Self.role("r", "read_data")),\(Self.role("r-of-b", "delete_data"))"
    var result = AccessRestoration(
      present: Self.list(bob + #","roles":[\#(roles)]"#), kept: [], nodes: [])
    result.add(
      Self.list(bob + #","roles":[\#(Self.role("r", "delete_data"))]"#), of: "b",
      mayBeMerged: isMerged)
    #expect(result.requests.isEmpty == isMerged && result.withheld.isEmpty != isMerged)
  }

  @Test(arguments: [true, false]) func aListThatIsUnknownIsSaidToBe(isListed: Bool) {
    let inventory = Inventory(access: isListed ? ["b": Self.list(Self.staticViewer)] : [:])
    let warning: String = inventory.accessWarnings(aside: [Self.node("b")]).joined()
    #expect(warning.contains("dave") == isListed && warning.contains("listed yet") == !isListed)
  }
}
