import Basics

/// Short names of time zones behind a time, as PostgreSQL and date(1) write them.
enum ZoneName {
  /// The UTC offset in seconds of a zone name after a blank; the inner nil means an ambiguous name.
  @inline(__always)
  static func offset(_ text: ByteText, at start: Int) -> Int64?? {
    guard text.byte(start) == UInt8(ascii: " "), text.byte(start + 1).isUpper,
      text.byte(start + 3).isUpper
    else { return .none }
    return known(text, at: start + 1)
  }

  private static func known(_ text: ByteText, at start: Int) -> Int64?? {
    var end = start
    while text.byte(end).isUpper, end - start < 6 { end += 1 }
    guard end - start <= 4, end == text.count || [0x20, 0x5D, 0x3A].contains(text.byte(end)) else {
      return .none
    }
    let name = text[start..<end]
    // Mostly it is a level: `10:00:00,123 WARN`.
    guard name.hasSuffix("T") || name.equals("MSK") || name.hasPrefix("WI") else { return .none }
    for (known, hours) in hours where name.equals(known) { return .some(Int64(hours * 3600)) }
    return ambiguous.contains { name.equals($0) } ? .some(nil) : .none
  }

  private static let hours: [(StaticString, Double)] = [
    ("CET", 1), ("CEST", 2), ("EET", 2), ("EEST", 3), ("WET", 0), ("WEST", 1), ("MSK", 3),
    ("JST", 9), ("KST", 9), ("HKT", 8), ("EST", -5), ("EDT", -4), ("CDT", -5), ("MDT", -6),
    ("PST", -8), ("PDT", -7), ("AEST", 10), ("AEDT", 11), ("NZST", 12), ("NZDT", 13), ("BRT", -3),
    ("SAST", 2), ("WIB", 7), ("WITA", 8), ("WIT", 9), ("AWST", 8), ("ACST", 9.5), ("ACDT", 10.5),
    ("SGT", 8), ("PKT", 5), ("IDT", 3), ("WAT", 1), ("CAT", 2), ("EAT", 3), ("HST", -10),
    ("AKST", -9), ("AKDT", -8), ("ADT", -3), ("NST", -3.5), ("NDT", -2.5),
  ]
  /// Central and China, India, Israel and Ireland, Britain and Bangladesh, Mountain and Malaysia.
  private static let ambiguous: [StaticString] = ["CST", "IST", "BST", "MST", "AST", "GST"]
}
