import JSON
import Weaviate

/// The tenants of a collection on one server, and their states.
final class TenantStates {
  enum State: String {
    case active = "HOT"
    case inactive = "COLD"
    /// In a cloud storage, or on the way from or to it.
    case offloaded = "FROZEN"
  }

  let server: CopyServer
  let collection: String
  private(set) var states: [String: State] = [:]
  /// False without a leader: then only the active tenants are known.
  private(set) var isComplete = true
  /// The maximum number of tenants that servers accept in one request.
  private static let maxPerRequest = 100

  init(of collection: String, on server: CopyServer) throws(CopyError) {
    self.server = server
    self.collection = collection
    // With the header `consistency: false` this list would always be empty.
    let response = try server.optional("/v1/schema/\(collection)/tenants")
    if response.message.contains("leader not found"),
      let shards = try ClusterMembers.shards(of: collection, on: server)
    {
      isComplete = false
      for name in shards where TenantList.isPlain(name) { states[name] = .active }
      return
    }
    guard response.status == 200, let list = JSONValue(response.body) else {
      throw CopyError(
        message: "the tenants cannot be read from \(server.base): \(response.message)",
        isPartial: !response.isUnavailable)
    }
    for tenant in list.elements {
      guard let name = tenant["name"]?.string, TenantList.isPlain(name) else { continue }
      states[name] =
        switch tenant["activityStatus"]?.string {
        case nil, "HOT", "ACTIVE": .active
        case "COLD", "INACTIVE": .inactive
        default: .offloaded
        }
    }
  }

  /// Creates the tenants that are not there, in the state that is given for each.
  func add(_ wanted: [String: State]) throws(CopyError) {
    let missing = wanted.filter { states[$0.key] == nil }
    try change(.post, missing)
    states.merge(missing) { $1 }
  }

  /// Activates the inactive ones of some tenants; `states` keeps what they were.
  func activate(_ names: [String]) throws(CopyError) {
    try change(.put, inactive(names).mapValues { _ in .active })
  }

  /// Undoes `activate`, also where its response was lost; returns what went wrong.
  func restore(_ names: [String]) -> String? {
    let wanted = inactive(names)
    do {
      try change(.put, wanted)
      return nil
    } catch {
      return "tenants of \(collection) that were inactive may still be active on \(server.base) "
        + "(\(wanted.keys.sorted().joined(separator: ", "))): \(error.message)"
    }
  }

  private func inactive(_ names: [String]) -> [String: State] {
    Dictionary(names.filter { states[$0] == .inactive }.map { ($0, State.inactive) }) { $1 }
  }

  private func change(_ method: HTTPRequest.Method, _ wanted: [String: State]) throws(CopyError) {
    var rest = wanted.sorted { $0.key < $1.key }[...]
    while !rest.isEmpty {
      let list = rest.prefix(Self.maxPerRequest).map { name, state in
        JSONOutput.members(["name": .string(name), "activityStatus": .string(state.rawValue)])
      }
      // Setting a state is idempotent, and an existing tenant is skipped.
      let response = try server.sendWithRetries(
        method, "/v1/schema/\(collection)/tenants", JSONOutput.array(list).line)
      guard response.status == 200 else {
        throw CopyError(
          message: "\(server.base) does not change the tenants: \(response.message)",
          isPartial: true)
      }
      rest = rest.dropFirst(list.count)
    }
  }
}
