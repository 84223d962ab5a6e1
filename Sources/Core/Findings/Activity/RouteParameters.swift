/// Finds the segments of paths that take many values, such as the last one of `/users/NAME`.
///
/// Only tables fold their rows by it. A verdict keeps each path apart, since the success of one must
/// not end the failure of another.
package struct RouteParameters {
  /// The requests of one route.
  package struct Usage {
    /// Those that were not refused; the paths that a scanner guesses make no parameter.
    var accepted: Int
    /// Those that failed or took long.
    var troubled: Int

    package init(accepted: Int = 0, troubled: Int = 0) {
      (self.accepted, self.troubled) = (accepted, troubled)
    }

    package mutating func add(_ other: Usage) {
      accepted += other.accepted
      troubled += other.troubled
    }
  }

  private typealias Path = (rest: ArraySlice<Substring>, usage: Usage)

  /// For the start of each path that a parameter follows, the values that keep their names.
  private var namedValues: [String: Set<Substring>] = [:]

  private static let manyValues = 16
  /// The top of a site or an API has many fixed names.
  private static let manyValuesAtTop = 100
  private static let maxDepth = 12

  /// Takes routes such as `GET /users/anna`.
  package init(_ routes: [String: Usage]) {
    learn(routes.map { route, usage in (Self.segments(of: route).dropFirst(), usage) }, below: [])
  }

  /// A route with a star for each parameter.
  package func folded(_ route: String) -> String {
    guard !namedValues.isEmpty else { return route }
    var segments = Self.segments(of: route)
    for index in segments.indices.dropFirst().prefix(Self.maxDepth) {
      let named = namedValues[Self.key(segments[1..<index])]
      if named?.contains(segments[index]) == false { segments[index] = "*" }
    }
    return segments.joined(separator: "/")
  }

  private mutating func learn(_ paths: [Path], below start: ArraySlice<Substring>) {
    let paths = paths.filter { path in !path.rest.isEmpty }
    guard paths.count >= Self.manyValues, start.count < Self.maxDepth else { return }
    var values: [Substring: Usage] = [:]
    for path in paths { values[path.rest.first ?? "", default: Usage()].add(path.usage) }
    let named = Self.outstanding(among: values, isAtTop: start.last.map(Self.isTopOfAPI) ?? true)
    namedValues[Self.key(start)] = named
    var branches: [Substring: [Path]] = [:]
    for (rest, usage) in paths {
      let value = rest.first ?? ""
      branches[named?.contains(value) == false ? "*" : value, default: []].append(
        (rest.dropFirst(), usage))
    }
    for (value, branch) in branches { learn(branch, below: start + [value]) }
  }

  /// The values with far more requests or trouble than the others; nil if they are too few to fold.
  private static func outstanding(among values: [Substring: Usage], isAtTop: Bool) -> Set<
    Substring
  >? {
    let counts = values.values.map(\.accepted).filter { $0 > 0 }.sorted()
    guard counts.count >= (isAtTop ? manyValuesAtTop : manyValues) else { return nil }
    let total = values.values.reduce(into: Usage()) { sum, usage in sum.add(usage) }
    let busy = max(10 * counts[counts.count / 2], isAtTop ? 0 : total.accepted / 20)
    let named = values.filter { _, usage in
      usage.accepted >= busy || usage.troubled > max(1, total.troubled / 5)
    }
    // A path that ends with its slash has no value there.
    return Set(named.keys).union([""])
  }

  private static func isTopOfAPI(_ segment: Substring) -> Bool {
    segment == "api" || segment.count == 2 && segment.first == "v" && segment.last?.isNumber == true
  }

  private static func key(_ start: ArraySlice<Substring>) -> String {
    (start + [""]).joined(separator: "/")
  }

  private static func segments(of route: String) -> [Substring] {
    route.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).map(
      Substring.init)
  }
}
