/// Compares the properties and vectors that the replicas of one partition have.
package struct ReplicaContents {
  /// A node, with its name if it is known to hold all shards; otherwise it is read at ONE.
  package struct Route {
    let listing: ObjectListing
    let name: String?

    package init(_ listing: ObjectListing, name: String?) {
      self.listing = listing
      self.name = name
    }
  }

  /// What the replicas have under one id.
  package enum Outcome {
    case same(ObjectContent)
    /// Some have only a part of this content, as a client's search leaves it on older releases.
    case partial(whole: ObjectContent)
    case different
    /// The object has changed, and not all replicas have followed; `ReplicaWalk` finds those.
    case changed
  }

  let routes: [Route]

  package init(_ routes: [Route]) {
    self.routes = routes
  }

  /// Compares the objects after an id, as far as one listing of each node reaches; none at the end.
  ///
  /// Each holder lists its own replica, so equal listings prove equal content. Where they differ,
  /// single reads decide, since a listing can omit the vectors of another node's shard.
  func comparePage(after start: String) throws(TestResult.Reason)
    -> [(id: String, outcome: Outcome)]
  {
    var pages: [[String: ObjectContent]] = []
    for route in routes { try pages.append(route.listing.contents(after: start)) }
    guard let end = pages.compactMap({ $0.keys.max() }).min() else { return [] }
    var outcomes: [(id: String, outcome: Outcome)] = []
    for id in Set(pages.flatMap(\.keys)).sorted() where id <= end {
      let listed: [ObjectContent?] = pages.map { $0[id] }
      let isEverywhere: Bool = listed.allSatisfy { $0 != nil }
      let decided: Outcome? = isEverywhere ? Self.agreement(of: listed) : .changed
      if let decided {
        outcomes.append((id, decided))
      } else {
        try outcomes.append((id, compare(id)))
      }
    }
    return outcomes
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
    guard held.count == second.count else { return .different }
    if let whole = held.first(where: { held.allSatisfy($0.includes) }) {
      return .partial(whole: whole)
    }
    return Set(held.map(\.written)).count == 1 ? .different : .changed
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
