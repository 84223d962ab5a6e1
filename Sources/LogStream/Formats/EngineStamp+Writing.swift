extension EngineStamp {
  /// Writes an instant, in nanoseconds since 1970, as the engine would.
  package static func write(_ nanoseconds: Int64, to store: ByteStore) {
    let billion: Int64 = 1_000_000_000
    let seconds = (nanoseconds - (nanoseconds % billion + billion) % billion) / billion
    let fraction = nanoseconds - seconds * billion
    let day = (seconds - (seconds % 86_400 + 86_400) % 86_400) / 86_400
    let time = seconds - day * 86_400
    let date = date(ofDay: day)
    digits(date.year, 4, to: store)
    store.append(UInt8(ascii: "-"))
    digits(date.month, 2, to: store)
    store.append(UInt8(ascii: "-"))
    digits(date.day, 2, to: store)
    store.append(UInt8(ascii: "T"))
    digits(time / 3600, 2, to: store)
    store.append(UInt8(ascii: ":"))
    digits(time / 60 % 60, 2, to: store)
    store.append(UInt8(ascii: ":"))
    digits(time % 60, 2, to: store)
    store.append(UInt8(ascii: "."))
    digits(fraction, 9, to: store)
    store.append(UInt8(ascii: "Z"))
  }

  private static func digits(_ number: Int64, _ count: Int, to store: ByteStore) {
    var unit: Int64 = 1
    for _ in 1..<count { unit *= 10 }
    while unit > 0 {
      store.append(UInt8(truncatingIfNeeded: 48 + number / unit % 10))
      unit /= 10
    }
  }

  /// The date of a day since 1970 in the proleptic Gregorian calendar, counted from March on, so that
  /// a leap day is the last of its year.
  private static func date(ofDay day: Int64) -> (year: Int64, month: Int64, day: Int64) {
    let shifted = day + 719_468
    let era = (shifted - (shifted % 146_097 + 146_097) % 146_097) / 146_097
    let dayOfEra = shifted - era * 146_097
    let yearOfEra =
      (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let part = (5 * dayOfYear + 2) / 153
    let month = part < 10 ? part + 3 : part - 9
    return (
      yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, dayOfYear - (153 * part + 2) / 5 + 1
    )
  }
}
