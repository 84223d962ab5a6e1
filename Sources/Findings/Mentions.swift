/// When the lines of a finding last named each thing that they are about, such as a shard.
package struct Mentions: Codable, Equatable, Sendable {
  /// How many lines named a thing and had a time.
  package private(set) var count = 0
  /// In nanoseconds since 1970.
  ///
  /// Nil once there are too many, so that the order of merging does not decide which are kept.
  package private(set) var last: [String: Int64]? = [:]

  package static let most = 4096

  package init() {}

  package mutating func add(_ name: String, at time: Int64) {
    count += 1
    note(name, at: time)
  }

  package mutating func merge(_ other: Mentions) {
    count &+= other.count
    if other.last == nil { last = nil }
    for (name, time) in other.last ?? [:] { note(name, at: time) }
  }

  private mutating func note(_ name: String, at time: Int64) {
    let latest = max(last?[name] ?? time, time)
    last?[name] = latest
    if last?.count ?? 0 > Self.most { last = nil }
  }
}
