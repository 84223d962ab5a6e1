package import JSON

/// The sorted names in a response of `/v1/schema/COLLECTION/tenants`; none needs escaping.
package struct TenantList {
  package private(set) var active: [String] = []
  package private(set) var inactive: [String] = []

  package init(_ list: JSONValue) {
    for tenant in list.elements {
      guard let name = tenant["name"]?.string, Self.isPlain(name) else { continue }
      let isActive: Bool = [nil, "HOT", "ACTIVE"].contains(tenant["activityStatus"]?.string)
      if isActive { active.append(name) } else { inactive.append(name) }
    }
    (active, inactive) = (active.sorted(), inactive.sorted())
  }

  /// Whether a name is valid for a tenant or a shard.
  package static func isPlain(_ name: String) -> Bool {
    NodeQuery.isPlain(name.replacing("-", with: "_"))
  }
}
