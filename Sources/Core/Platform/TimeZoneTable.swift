import CLibrary
import Synchronization

/// The offsets of a time zone from 1970 to 2100, as the C library computes them.
///
/// The C library knows one zone at a time, that of the variable `TZ`. So a zone is read once, under
/// a lock, and `TZ` is restored afterwards. Any thread can then use the table.
package enum TimeZoneTable {
  /// An offset, which holds until the start of the next entry.
  package struct Entry: Sendable {
    /// Seconds since 1970.
    package let start: Int64
    /// Seconds east of Greenwich.
    package let offset: Int64
    /// Such as `CEST` or `+04`; it comes from the file or the rule, and may be any text.
    package let abbreviation: String
  }

  private static let end: Int64 = 4_102_444_800
  /// No zone changes its clocks twice within six days.
  private static let step: Int64 = 6 * 86_400
  private static let maxCachedZones = 64
  private static let maxRuleBytes = 100
  /// By the value of `TZ`; its lock also guards that variable.
  private static let cache = Mutex<[String: [Entry]]>([:])

  /// The table of a file of the time zone database; nil for any other file.
  package static func entries(inFile path: String) -> [Entry]? {
    // The C library would wait on a pipe, and take a file that is no zone for UTC.
    guard FileSystem.kind(of: path) == .file, let absolute = realpath(path, nil) else { return nil }
    defer { free(absolute) }
    guard let head = try? FileDescriptor(reading: path).contents(limit: 4),
      head.starts(with: "TZif".utf8)
    else { return nil }
    return entries(of: ":" + String(cString: absolute))
  }

  /// The table of a POSIX rule such as `CET-1CEST,M3.5.0,M10.5.0/3`; nil for any other text.
  package static func entries(ofRule rule: String) -> [Entry]? {
    // The C library tries any text as a path first, and reports no error for a malformed rule.
    let name = "(?:[A-Za-z]{3,}|<[A-Za-z0-9+-]{3,}>)"
    let time = "[+-]?[0-9]{1,3}(?::[0-9]{1,2}){0,2}"
    let date = "(?:M(?:[1-9]|1[0-2])[.][1-5][.][0-6]|J?[0-9]{1,3})"
    let pattern = "\(name)\(time)(?:\(name)(?:\(time))?(?:,\(date)(?:/\(time))?){2})?"
    guard rule.utf8.count <= maxRuleBytes, (try? Regex(pattern).wholeMatch(in: rule)) != nil else {
      return nil
    }
    return entries(of: rule)
  }

  private static func entries(of setting: String) -> [Entry]? {
    cache.withLock { known in
      if let table = known[setting] { return table }
      let original = getenv("TZ").map { value in String(cString: value) }
      guard setenv("TZ", setting, 1) == 0 else { return nil }
      defer {
        if let original { setenv("TZ", original, 1) } else { unsetenv("TZ") }
        tzset()
      }
      tzset()
      if known.count >= maxCachedZones { known.removeAll() }
      known[setting] = entriesOfCurrentZone()
      return known[setting]
    }
  }

  /// Samples the zone, and finds the second of each change by bisection.
  private static func entriesOfCurrentZone() -> [Entry]? {
    guard var current = entry(at: 0) else { return nil }
    var table = [current]
    func isUnchanged(at time: Int64) -> Bool {
      guard let sample = entry(at: time) else { return true }
      return sample.offset == current.offset && sample.abbreviation == current.abbreviation
    }
    for time in stride(from: step, to: end, by: Int(step)) where !isUnchanged(at: time) {
      var (before, after) = (time - step, time)
      while after - before > 1 {
        let middle = (before + after) / 2
        if isUnchanged(at: middle) { before = middle } else { after = middle }
      }
      guard let next = entry(at: after) else { return nil }
      current = next
      table.append(next)
    }
    return table
  }

  private static func entry(at seconds: Int64) -> Entry? {
    var (time, local) = (time_t(seconds), tm())
    guard localtime_r(&time, &local) != nil, let name = local.tm_zone else { return nil }
    return Entry(
      start: seconds, offset: Int64(local.tm_gmtoff), abbreviation: String(cString: name))
  }
}
