/// Where the lines of a finding that have no time end, so that their order can still be told.
package struct LastLines: Codable, Equatable, Sendable {
  /// By source, and then by the object that a line names; an empty name stands for none.
  ///
  /// Nil above `Mentions.maxNames`, so that the result does not depend on the merge order.
  private var lines: [String: [String: Int]]? = [:]

  package init() {}

  package mutating func add(line: Int, of source: String, about name: String) {
    let last = max(lines?[source]?[name] ?? line, line)
    lines?[source, default: [:]][name] = last
    if lines?[source]?.count ?? 0 > Mentions.maxNames { lines = nil }
  }

  package mutating func merge(_ other: LastLines) {
    if other.lines == nil { lines = nil }
    for (source, names) in other.lines ?? [:] {
      for (name, line) in names { add(line: line, of: source, about: name) }
    }
  }

  /// Moves the lines behind so many others of their source.
  package mutating func shift(by count: Int) {
    lines = lines?.mapValues { names in names.mapValues { line in line &+ count } }
  }

  /// Whether each is followed in its source by a line about the same object, or by one about all.
  package func areFollowed(bySame same: [LastLines], orAny general: [LastLines]) -> Bool {
    guard let lines else { return false }
    return lines.allSatisfy { source, names in
      names.allSatisfy { name, line in
        let ofName = name.isEmpty ? [] : same.compactMap { other in other.lines?[source]?[name] }
        let ofAll = general.compactMap { other in other.lines?[source]?[""] }
        return (ofName + ofAll).contains { later in later > line }
      }
    }
  }
}
