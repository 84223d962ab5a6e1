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
    var (digits, rest) = (ByteVector(), number)
    for place in (0..<count).reversed() {
      digits[place] = UInt8(truncatingIfNeeded: 48 + rest % 10)
      rest /= 10
    }
    withUnsafeBytes(of: digits) { store.append(ByteText($0)[0..<count]) }
    store.append(UInt8(ascii: mark))
  }
}
