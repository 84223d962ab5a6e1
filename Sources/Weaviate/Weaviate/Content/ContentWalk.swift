import Basics
import JSON

/// One replica's version of an object, small enough to keep for many objects.
package struct ObjectVersion: Hashable, Sendable {
  /// The time of its last write, in milliseconds since 1970.
  package let written: Int
  /// A hash of each property and vector, by the name that a message gives it.
  package let parts: [String: UInt64]

  init(_ content: ObjectContent) {
    var values: [String: JSONValue] = content.properties
    for (name, vector) in content.vectors {
      values[name.isEmpty ? "the vector" : "the vector \(name)"] = vector
    }
    written = content.written
    parts = values.mapValues { FNV.hash($0.bytes) }
  }

  /// Nil unless the response of a single read has an object.
  package init?(_ response: HTTPResponse) {
    guard let content = try? ObjectContent(response: response) else { return nil }
    self.init(content)
  }

  /// Equal for equal content, whatever the times are.
  package var fingerprint: String {
    let lines: [String] = parts.map { "\($0.key)=\($0.value)\n" }.sorted()
    return String(FNV.hash(lines.joined().utf8), radix: 16)
  }
}

/// Compares the ids, properties and vectors that several nodes list, with one page of each in memory.
///
/// A node lists its own replica of each shard that it holds, so equal listings prove equal content.
/// A difference proves nothing yet: a listing can omit the vectors of another node's shard.
package struct ContentWalk {
  /// An id, with the version that each node lists; nil where it lists none.
  package typealias Difference = (id: String, versions: [ObjectVersion?])

  /// The number of ids so far.
  package private(set) var count: Int = 0
  private let listings: [ObjectListing]
  private var cursor: String = ""

  package init(_ listings: [ObjectListing]) {
    self.listings = listings
  }

  /// The differences of the next page; nil at the end.
  package mutating func advance() throws(TestResult.Reason) -> [Difference]? {
    var pages: [[String: ObjectContent]] = []
    for listing in listings { try pages.append(listing.contents(after: cursor)) }
    guard let end = pages.compactMap({ $0.keys.max() }).min() else { return nil }
    let ids: [String] = Set(pages.flatMap(\.keys)).filter { $0 <= end }.sorted()
    (cursor, count) = (end, count + ids.count)
    return ids.compactMap { id in
      let listed: [ObjectContent?] = pages.map { $0[id] }
      if let first = listed[0], listed.allSatisfy({ $0?.isSame(as: first) == true }) { return nil }
      return (id, listed.map { $0.map { ObjectVersion($0) } })
    }
  }
}
