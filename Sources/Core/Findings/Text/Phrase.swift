/// Phrases and number formats that all renderers share.
package enum Phrase {
  /// The names joined as in a sentence.
  package static func list(_ names: [String]) -> String {
    guard let last = names.last, names.count > 1 else { return names.first ?? "" }
    return names.dropLast().joined(separator: ", ") + " and " + last
  }

  /// `a, b and 3 more`: at most `max` names, and the number of the others.
  package static func list(_ names: [String], max: Int) -> String {
    list(names.count > max ? names.prefix(max) + ["\(names.count - max) more"] : names)
  }

  /// `node1, node2, node3 +2`.
  package static func names(_ subjects: [Subject], maxCount: Int = 4) -> String {
    let names = subjects.map(\.name)
    let shown = names.prefix(maxCount).joined(separator: ", ")
    return names.count > maxCount ? shown + " +\(names.count - maxCount)" : shown
  }

  /// `2026-11-23 01:00:30 to 01:00:41 UTC`, to the second; nil without a time.
  package static func period(_ first: Timestamp?, _ last: Timestamp?, showsDay: Bool = true)
    -> String?
  {
    guard let first = first ?? last else { return nil }
    let start = showsDay ? clock(first) : timeOfDay(first)
    let zonedStart = "\(start) \(zone(first))"
    guard let last, last > first, zonedClock(last) != zonedClock(first) else { return zonedStart }
    let end = day(first) == day(last) ? zonedTime(last) : zonedClock(last)
    return "\(zone(first) == zone(last) ? start : zonedStart) to \(end)"
  }

  /// The name that `ClockZone.shown`, the zone of all times here, has at a time.
  package static func zone(_ time: Timestamp) -> String { ClockZone.shown.offset(at: time).name }

  /// `2026-11-23 01:00:30 UTC`.
  package static func zonedClock(_ time: Timestamp) -> String { clock(time) + " " + zone(time) }

  /// `01:00:30 UTC`.
  package static func zonedTime(_ time: Timestamp) -> String { timeOfDay(time) + " " + zone(time) }

  /// `2026-11-23 01:00:30`.
  package static func clock(_ time: Timestamp) -> String { day(time) + " " + timeOfDay(time) }

  /// `2026-11-23`.
  package static func day(_ time: Timestamp) -> String {
    String(ClockZone.shown.wallClock(at: time).description.prefix(10))
  }

  /// `01:00:30`.
  package static func timeOfDay(_ time: Timestamp) -> String {
    String(ClockZone.shown.wallClock(at: time).description.dropFirst(11).prefix(8))
  }

  /// RFC 3339 with its fraction of a second; in another zone than UTC, the same as `zonedClock`.
  package static func instant(_ time: Timestamp) -> String {
    ClockZone.shown == .utc ? time.description : zonedClock(time)
  }

  /// `2,406`.
  package static func number(_ value: Int) -> String {
    let digits = String(value.magnitude)
    var result = ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index).isMultiple(of: 3) { result.append(",") }
      result.append(digit)
    }
    return value < 0 ? "-" + result : result
  }

  /// `4.2ms`, `450ms`, `36s`.
  package static func elapsed(_ seconds: Double) -> String {
    let (value, unit) = seconds < 1 ? (seconds * 1000, "ms") : (min(seconds, 1e9), "s")
    return (value < 10 ? "\((value * 10).rounded() / 10)" : "\(Int(value.rounded()))") + unit
  }

  /// `1 log`, `3 logs`.
  package static func count(_ value: Int, _ noun: String) -> String {
    "\(number(value)) \(value == 1 ? noun : noun + "s")"
  }
}
