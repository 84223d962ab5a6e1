import LogStream
import Basics

/// The files of one log that its driver rotated: `X.2.gz`, `X.1`, `X`.
///
/// The log of an earlier run, `NAME.previous.log`, is the oldest part of `NAME.log`.
package enum RotatedSet {
  /// What a file's name says about its place in a log.
  private struct Part {
    /// The name of the log's newest file.
    var log: String
    /// 1 for `web.log.1`, and 0 for a file that was not rotated.
    var rotation = 0
    var isFromEarlierRun = false
    var isPacked = false

    func precedes(_ other: Part) -> Bool {
      if isFromEarlierRun != other.isFromEarlierRun { return isFromEarlierRun }
      if rotation != other.rotation { return rotation > other.rotation }
      return !isPacked && other.isPacked
    }
  }

  /// Groups entries that are parts of one log, each group oldest first, by their names alone.
  ///
  /// The groups are in the order of their first names; an entry that is no part of a set is a group
  /// of its own. Where a part is there both packed and unpacked (as it is for a moment while the
  /// engine rotates), only the unpacked one is kept.
  package static func groups(of entries: [EvidenceEntry]) -> [[EvidenceEntry]] {
    let present = Set(entries.map { part(of: $0.path) }.filter { $0.rotation == 0 }.map(\.log))
    let files = entries.map { entry in (part: part(of: entry.path, among: present), entry: entry) }
    let byLog = Dictionary(grouping: files, by: \.part.log)
    return files.map(\.part.log).distinct().map { log in
      let oldestFirst = byLog[log, default: []].sorted { $0.part.precedes($1.part) }
      var rotations: Set<Int> = []
      return oldestFirst.compactMap { part, entry in
        part.rotation == 0 || rotations.insert(part.rotation).inserted ? entry : nil
      }
    }
  }

  /// How many of the first parts of a group are logs of an earlier run.
  package static func earlierRuns(in paths: [String]) -> Int {
    let present = Set(paths.map { part(of: $0).log })
    return paths.prefix { currentRun(of: $0, among: present) != nil }.count
  }

  /// The log that a file of `kubectl logs --previous` precedes: `web.log` for `web.previous.log`;
  /// nil for any other file.
  private static func currentRun(of path: String, among present: Set<String>) -> String? {
    guard let word = path.ranges(of: "previous").last,
      let mark = path[..<word.lowerBound].last, ".-_".contains(mark)
    else { return nil }
    var ending = path[word.upperBound...]
    guard ending.isEmpty || ending.first == ".", !ending.contains("/") else { return nil }
    if let suffix = Compression.suffixes.first(where: ending.hasSuffix) {
      ending = ending.dropLast(suffix.count)
    }
    let plain = String(path[..<word.lowerBound].dropLast() + ending)
    return ([""] + Compression.suffixes).map { plain + $0 }.first(where: present.contains)
  }

  /// The part that a file is beside the newest files of the logs that are `present`.
  private static func part(of path: String, among present: Set<String>) -> Part {
    var part = part(of: path)
    // `node.1` alone may be anything; a set has its newest file, or names that end in `.log`.
    if !present.contains(part.log), !part.log.hasSuffix(".log") { part = Part(log: path) }
    guard part.rotation == 0, let current = currentRun(of: path, among: present) else {
      return part
    }
    return Part(log: current, isFromEarlierRun: true, isPacked: part.isPacked)
  }

  /// The part that a file is by its name alone.
  private static func part(of path: String) -> Part {
    let suffix = Compression.suffixes.first(where: path.hasSuffix)
    let (rest, isPacked) = (path.dropLast(suffix?.count ?? 0), suffix != nil)
    let digits = rest.reversed().prefix { $0.isASCII && $0.isNumber }.count
    let stem = rest.dropLast(digits)
    guard (1...4).contains(digits), stem.last == ".", stem.count > 1,
      let number = Int(rest.suffix(digits)), number > 0
    else { return Part(log: path, isPacked: isPacked) }
    return Part(log: String(stem.dropLast()), rotation: number, isPacked: isPacked)
  }
}
