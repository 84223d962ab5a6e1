import Basics
import Findings

/// Abbreviates evidence locations: `logs/node1.log:58`, `node2:57`, `compose.yaml:11, 28`.
enum EvidenceLocations {
  /// The maximum number of sources to name; the others are counted.
  private static let maxSources = 4

  /// Returns the locations of some samples for one line, the first one in full.
  static func abbreviated(_ samples: [Evidence]) -> [String] {
    let sources = sources(of: samples)
    let lines = Dictionary(grouping: samples.filter { $0.line != nil }, by: \.source)
      .mapValues { own in own.compactMap(\.line).distinct() }
    guard let first = sources.first else { return [] }
    if sources.count == 1 { return [location(first, lines[first] ?? [])] }
    let shown = Array(sources.prefix(maxSources))
    let rest = sources.count > maxSources ? ["+\(sources.count - maxSources)"] : []
    let common = affixes(shown)
    if lines.isEmpty, let common {
      let names = shown.map { middle($0, common) } + rest
      return [
        "\(first.prefix(common.head)){\(names.joined(separator: ","))}\(first.suffix(common.tail))"
      ]
    }
    return shown.enumerated().map { index, source in
      let name = index > 0 ? common.map { middle(source, $0) } ?? source : source
      return location(name, Array((lines[source] ?? []).prefix(1)))
    } + rest
  }

  /// The index of the sample for an entry of ``abbreviated(_:)``; nil for the `+N` entry.
  static func sample(at index: Int, _ samples: [Evidence]) -> Int? {
    let source = sources(of: samples).prefix(maxSources).dropFirst(index).first
    return samples.firstIndex { $0.source == source }
  }

  private static func sources(of samples: [Evidence]) -> [String] {
    samples.map(\.source).distinct()
  }

  private static func location(_ name: String, _ lines: [Int]) -> String {
    guard !lines.isEmpty else { return name }
    return name + ":" + lines.sorted().prefix(4).map(String.init).joined(separator: ", ")
  }

  private static func middle(_ source: String, _ common: (head: Int, tail: Int)) -> String {
    String(source.dropFirst(common.head).dropLast(common.tail))
  }

  /// How many characters all sources share before and after the part in which they differ.
  ///
  /// The part reaches to a name's boundary on both sides: `node2`, not `2`.
  private static func affixes(_ sources: [String]) -> (head: Int, tail: Int)? {
    guard let first = sources.first.map(Array.init) else { return nil }
    var head = first.count
    var tail = first.count
    for other in sources.dropFirst().map(Array.init) {
      head = min(head, zip(first, other).prefix { $0 == $1 }.count)
      tail = min(tail, zip(first.reversed(), other.reversed()).prefix { $0 == $1 }.count)
    }
    let boundaries: Set<Character> = ["-", "_", "/", "."]
    while head > 0, !boundaries.contains(first[head - 1]) { head -= 1 }
    while tail > 0, !boundaries.contains(first[first.count - tail]) { tail -= 1 }
    let shortest = sources.map(\.count).min() ?? 0
    guard head + tail > 3, head + tail < shortest else { return nil }
    return (head, tail)
  }
}
