import JSON

/// Finds the objects of a page whose replicas differ only in their times.
///
/// Many releases skip a write that changes nothing, also in a repair, and keep the old time for good.
struct SameContentTest {
  private let listings: [ObjectListing]
  /// The ids whose listed properties differ, so that no single read is needed.
  private var unequal: Set<String> = []

  /// Lists the page after an id again with its properties, if all nodes have one of its differences.
  init(_ differences: [ReplicaDifference], after start: String, in listings: [ObjectListing])
    throws(TestResult.Reason)
  {
    self.listings = listings
    let ids = Set(differences.filter { !$0.versions.contains(nil) }.map(\.id))
    guard !ids.isEmpty else { return }
    var seen: [String: [String: JSONValue]] = [:]
    for listing in listings {
      for row in try listing.rows(after: start, keepsProperties: true) {
        guard let id = ListedObject(row)?.id, ids.contains(id) else { continue }
        let properties: [String: JSONValue] = ObjectContent(row).properties
        if seen[id, default: properties] != properties { unequal.insert(id) }
        seen[id] = properties
      }
    }
  }

  /// Whether only single reads can decide, since listings may omit vectors.
  func mayPass(_ difference: ReplicaDifference) -> Bool {
    !difference.versions.contains(nil) && !unequal.contains(difference.id)
  }

  /// Whether every listed version can be read, and all have the same properties and vectors.
  func passes(_ difference: ReplicaDifference) throws(TestResult.Reason) -> Bool {
    var contents: [ObjectContent] = []
    for listing in listings {
      do {
        guard let content = try listing.content(of: difference.id),
          contents.first?.isSame(as: content) != false
        else { return false }
        contents.append(content)
      } catch {
        guard error != .tooSlow else { throw error }
        return false
      }
    }
    // A node that still loads lets a peer answer.
    return Set(contents.map(\.written)).isSuperset(of: difference.versions.compactMap { $0 })
  }
}
