import Basics

extension Record {
  /// Whether its time is the program's own and names no zone, so that it was taken as UTC.
  ///
  /// The text is searched for that time, so call it only where the zone matters.
  package var hasTimeWithoutZone: Bool {
    guard clock == .application, let time else { return false }
    let secondOfDay = (time / 1_000_000_000) % 86_400
    let front = text[0..<4096]
    var from = 0
    while let colon = front.firstIndex(of: UInt8(ascii: ":"), from: from) {
      from = colon + 1
      let start = colon - (front.byte(colon - 2).isDigit ? 2 : 1)
      guard let clock = InstantParser.clock(front, at: start) else { continue }
      let rest = front.dropping(clock.end)
      let isHalfDay = rest.hasPrefix(" AM") || rest.hasPrefix(" PM")
      guard (clock.seconds - secondOfDay) % (isHalfDay ? 43_200 : 86_400) == 0 else { continue }
      let zone = rest.dropping(rest.hasPrefix(" ") ? 1 : 0)
      return !rest.hasPrefix("Z")
        && !["+00", "-00", "UTC", "GMT", "WET"].contains { zone.hasPrefix($0) }
    }
    return false
  }
}
