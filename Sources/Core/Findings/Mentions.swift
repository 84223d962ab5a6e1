/// The last time at which the lines of a finding named each object, such as a shard.
package struct Mentions: Codable, Equatable, Sendable {
  /// The number of timestamped lines that named an object.
  package private(set) var count = 0
  /// The last time by name, in nanoseconds since 1970.
  ///
  /// Nil above `maxNames`, so that the result does not depend on the merge order.
  package private(set) var last: [String: Int64]? = [:]
  /// The first time by name; nil like `last`, or if unknown.
  package private(set) var first: [String: Int64]? = [:]

  static let maxNames = 4096

  package init() {}

  package mutating func add(_ name: String, at time: Int64) {
    count += 1
    record(name, at: time)
  }

  package mutating func merge(_ other: Mentions) {
    count &+= other.count
    if other.last == nil { last = nil }
    if other.first == nil { first = nil }
    for (name, time) in [other.first ?? [:], other.last ?? [:]].joined() { record(name, at: time) }
  }

  private mutating func record(_ name: String, at time: Int64) {
    let latest = max(last?[name] ?? time, time)
    last?[name] = latest
    let earliest = min(first?[name] ?? time, time)
    first?[name] = earliest
    if last?.count ?? 0 > Self.maxNames { last = nil }
    if last == nil { first = nil }
  }
}
