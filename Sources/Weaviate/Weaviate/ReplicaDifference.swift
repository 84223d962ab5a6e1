package import JSON

/// One object that the nodes do not hold alike.
package struct ReplicaDifference: Hashable, Error {
  package var id: String
  /// For each node the time of its version; nil where it lacks the object.
  package var versions: [Int?]

  /// The differences between pages that begin at the same id, as far as all of them reach.
  ///
  /// `end` is the last id that was compared; nil if all pages are empty.
  package static func all(in pages: [[String: Int]]) -> (
    differences: [ReplicaDifference], end: String?
  ) {
    guard let end = pages.compactMap({ $0.keys.max() }).min() else { return ([], nil) }
    let ids: [String] = Set(pages.flatMap(\.keys)).filter { $0 <= end }.sorted()
    let all = ids.map { id in ReplicaDifference(id: id, versions: pages.map { $0[id] }) }
    return (all.filter { Set($0.versions).count > 1 }, end)
  }

  /// Visits the objects that differ, and returns how many the first node lists.
  ///
  /// `pages` gives the page of each node that follows an id.
  @discardableResult
  package static func compare(
    pages: (String) throws -> [[String: Int]], visit: (ReplicaDifference) throws -> Void
  ) rethrows -> Int {
    var (after, count) = ("", 0)
    while case let first = try pages(after), case (let differences, let end?) = all(in: first) {
      // An object that a client is writing differs only for a moment.
      let lasting = Set(differences.isEmpty ? [] : all(in: try pages(after)).differences)
      try differences.filter(lasting.contains).forEach(visit)
      count += first[0].keys.count { $0 <= end }
      after = end
    }
    return count
  }

  /// A page of a listing as update times by id; nil if it does not follow the given id.
  package static func versions(in page: JSONValue, after: String) -> [String: Int]? {
    var versions: [String: Int] = [:]
    for object in page["objects"]?.elements ?? [] {
      guard let id = object["id"]?.string, id > after, isID(id) else { return nil }
      versions[id] = object["lastUpdateTimeUnix"]?.integer ?? 0
    }
    return versions
  }

  package static func isID(_ text: String) -> Bool {
    text.allSatisfy { $0.isASCII && $0.isHexDigit || $0 == "-" }
  }
}
