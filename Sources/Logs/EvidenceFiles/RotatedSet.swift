/// The files of one log that its driver rotated: `X.2.gz`, `X.1`, `X`.
///
/// The log of an earlier run, `NAME.previous.log`, is the oldest part of `NAME.log`.
package enum RotatedSet {
  /// Groups entries that are parts of one log, each group oldest first, by their names alone.
  ///
  /// The groups are in the order of their first names; an entry that is no part of a set is a group
  /// of its own. Where a part is there both packed and unpacked (as it is for a moment while the
  /// engine rotates), only the unpacked one is kept.
  package static func groups(of entries: [EvidenceEntry]) -> [[EvidenceEntry]] {
    var order: [String] = []
    var parts: [String: [(number: Int, isPacked: Bool, entry: EvidenceEntry)]] = [:]
    let present = Set(entries.map { part(of: $0.path) }.filter { $0.number == 0 }.map(\.base))
    for entry in entries {
      var (base, number, isPacked) = part(of: entry.path)
      // `node.1` alone may be anything; a set has its newest file, or names that end in `.log`.
      if number > 0, !present.contains(base), !base.hasSuffix(".log") {
        (base, number, isPacked) = (entry.path, 0, false)
      }
      if number == 0, let current = currentRun(of: entry.path, among: present) {
        (base, number) = (current, .max)
      }
      if parts[base] == nil { order.append(base) }
      parts[base, default: []].append((number, isPacked, entry))
    }
    return order.map { base in
      let sorted = (parts[base] ?? []).sorted {
        ($1.number, $0.isPacked ? 1 : 0) < ($0.number, $1.isPacked ? 1 : 0)
      }
      return sorted.indices.filter { index in
        index == 0 || sorted[index].number != sorted[index - 1].number
          || sorted[index].number == 0 || sorted[index].number == .max
      }.map { sorted[$0].entry }
    }
  }

  /// How many of the first parts of a group are logs of an earlier run.
  package static func earlierRuns(in paths: [String]) -> Int {
    let present = Set(paths.map { part(of: $0).base })
    return paths.prefix { currentRun(of: $0, among: present) != nil }.count
  }

  private static let compressionSuffixes = [".gz", ".zst", ".xz", ".bz2"]

  /// The log that a file of `kubectl logs --previous` precedes: `web.log` for `web.previous.log`;
  /// nil for any other file.
  private static func currentRun(of path: String, among present: Set<String>) -> String? {
    guard let word = path.ranges(of: "previous").last,
      let mark = path[..<word.lowerBound].last, ".-_".contains(mark)
    else { return nil }
    var ending = path[word.upperBound...]
    guard ending.isEmpty || ending.first == ".", !ending.contains("/") else { return nil }
    if let suffix = compressionSuffixes.first(where: ending.hasSuffix) {
      ending = ending.dropLast(suffix.count)
    }
    let plain = String(path[..<word.lowerBound].dropLast() + ending)
    return ([""] + compressionSuffixes).map { plain + $0 }.first(where: present.contains)
  }

  /// The log that a name belongs to, and its rotation number: 1 for `web.log.1`, 0 for the newest.
  private static func part(of path: String) -> (base: String, number: Int, isPacked: Bool) {
    let suffix = compressionSuffixes.first(where: path.hasSuffix)
    let (rest, isPacked) = (path.dropLast(suffix?.count ?? 0), suffix != nil)
    let digits = rest.reversed().prefix { $0.isASCII && $0.isNumber }.count
    let stem = rest.dropLast(digits)
    guard (1...4).contains(digits), stem.last == ".", stem.count > 1,
      let number = Int(rest.suffix(digits)), number > 0
    else { return (path, 0, isPacked) }
    return (String(stem.dropLast()), number, isPacked)
  }
}
