import Basics

extension EngineStamp {
  /// Writes an instant, in nanoseconds since 1970, as the engine would.
  package static func write(_ nanoseconds: Int64, to store: ByteStore) {
    let (seconds, fraction) = nanoseconds.flooredDivision(by: 1_000_000_000)
    let (day, time) = seconds.flooredDivision(by: 86_400)
    let date = CivilDate(daysSince1970: day)
    digits(date.year, 4, then: "-", to: store)
    digits(date.month, 2, then: "-", to: store)
    digits(date.day, 2, then: "T", to: store)
    digits(time / 3600, 2, then: ":", to: store)
    digits(time / 60 % 60, 2, then: ":", to: store)
    digits(time % 60, 2, then: ".", to: store)
    digits(fraction, 9, then: "Z", to: store)
  }

  private static func digits(
    _ number: Int64, _ count: Int, then mark: Unicode.Scalar, to store: ByteStore
  ) {
    var unit: Int64 = 1
    for _ in 1..<count { unit *= 10 }
    while unit > 0 {
      store.append(UInt8(truncatingIfNeeded: 48 + number / unit % 10))
      unit /= 10
    }
    store.append(UInt8(ascii: mark))
  }
}
