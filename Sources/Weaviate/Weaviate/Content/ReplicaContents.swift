/// Reads single objects of one partition from each replica, and compares them.
package struct ReplicaContents {
  /// A node, with its name if it is known to hold all shards; otherwise it is read at ONE.
  package struct Route {
    package let listing: ObjectListing
    let name: String?

    package init(_ listing: ObjectListing, name: String?) {
      self.listing = listing
      self.name = name
    }
  }

  /// What the replicas have under one id.
  package enum Outcome {
    case same(ObjectContent)
    /// Some lack vectors, and have the rest of this content.
    case lackingVectors(whole: ObjectContent)
    case different
    /// A client has deleted the object, or keeps changing it.
    case changed
  }

  package let routes: [Route]

  package init(_ routes: [Route]) {
    self.routes = routes
  }

  /// A difference counts only if a second reading has it too, with no write in between.
  package func compare(_ id: String) throws(TestResult.Reason) -> Outcome {
    let first: [ObjectContent?] = try read(id)
    if let outcome = Self.agreement(of: first) { return outcome }
    let second: [ObjectContent?] = try read(id)
    if let outcome = Self.agreement(of: second) { return outcome }
    let held: [ObjectContent] = second.compactMap { $0 }
    guard held.map(\.written).max() == first.compactMap({ $0?.written }).max() else {
      return .changed
    }
    guard held.count == second.count,
      let whole = held.first(where: { held.allSatisfy($0.includes) })
    else { return .different }
    return .lackingVectors(whole: whole)
  }

  private func read(_ id: String) throws(TestResult.Reason) -> [ObjectContent?] {
    var contents: [ObjectContent?] = []
    for route in routes { try contents.append(route.listing.content(of: id, on: route.name)) }
    return contents
  }

  private static func agreement(of contents: [ObjectContent?]) -> Outcome? {
    guard let first = contents.compactMap({ $0 }).first else { return .changed }
    return contents.allSatisfy { $0?.isSame(as: first) == true } ? .same(first) : nil
  }
}
