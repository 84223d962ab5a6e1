import Foundation

extension ObjectNode {
  /// Why a list of references is refused; nil if all its objects can be found.
  func unresolved(_ list: [Fields], _ tenant: String?) -> String? {
    for beacon in list.compactMap({ $0["beacon"] as? String }) {
      let parts = beacon.split(separator: "/").map(String.init)
      let id = parts.last ?? ""
      var isFound = false
      for collection in parts.count == 4 ? [parts[2]] : classes.keys.sorted() {
        let hasTenants = Self.hasTenants(classes[collection] ?? [:])
        if hasTenants, tenant == nil {
          return "class \(collection) has multi-tenancy enabled, but request was without tenant"
        }
        let owner = hasTenants ? tenant : nil
        if let trouble = trouble(collection, owner) { return "determine shard: \(trouble)" }
        isFound = isFound || objects[Self.key(collection, owner)]?[id] != nil
      }
      if !isFound { return "no object with id \(id) found" }
    }
    return nil
  }

  /// `PUT /v1/objects/COLLECTION/ID/references/PROPERTY`: one missing object refuses the list.
  func replaceReferences(_ path: [String], _ tenant: String?, _ list: [Fields])
    -> ReplayServer.Answer
  {
    if let trouble = trouble(path[1], tenant) { return refusal(trouble) }
    if let words = unresolved(list, tenant) {
      return refusal("msg:validate existence code:400 err:validate reference: \(words)")
    }
    change(path[4], of: path[2], in: Self.key(path[1], tenant)) { _ in list }
    return .init(200)
  }

  /// `POST /v1/batch/references`: it adds doubles, and looks for the object only with tenants.
  func refer(_ list: [Fields]) -> ReplayServer.Answer {
    Self.json(
      list.map { reference -> Fields in
        let parts = (reference["from"] as? String ?? "").split(separator: "/").map(String.init)
        let tenant = reference["tenant"] as? String
        let added: [Fields] = [["beacon": reference["to"] as? String ?? ""]]
        if tenant != nil, unresolved(added, tenant) != nil {
          let errors = ["error": [["message": "target: object not found for tenant"]]]
          return ["result": ["status": "FAILED", "errors": errors] as Fields]
        }
        change(parts[4], of: parts[3], in: Self.key(parts[2], tenant)) { $0 + added }
        return ["result": ["status": "SUCCESS"]]
      })
  }

  private func change(
    _ property: String, of id: String, in place: String, _ list: ([Fields]) -> [Fields]
  ) {
    var properties = objects[place]?[id]?["properties"] as? Fields ?? [:]
    properties[property] = list(properties[property] as? [Fields] ?? [])
    time += 1
    objects[place]?[id]?["properties"] = properties
    objects[place]?[id]?["lastUpdateTimeUnix"] = time
  }
}
