/// The number of errors per service and minute, for the last minutes.
struct ErrorRates {
  private var minutes: [String: [Int]] = [:]
  private var known: [String: Int] = [:]
  private var minute = 0

  private static let maxMinutes = 10

  /// Records each service's total of errors at a minute, counted from any fixed time.
  mutating func take(_ counts: [String: Int], minute: Int) {
    let passed = min(Self.maxMinutes, max(0, minute - self.minute))
    self.minute = minute
    known = known.filter { counts[$0.key] != nil }
    minutes = minutes.filter { counts[$0.key] != nil }
    if passed > 0 {
      for service in minutes.keys {
        let list = (minutes[service] ?? []) + [Int](repeating: 0, count: passed)
        minutes[service] = Array(list.suffix(Self.maxMinutes))
      }
    }
    for (service, count) in counts {
      // Errors in the first sample have no known time.
      let new = known[service].map { count - $0 } ?? 0
      known[service] = count
      var list = minutes[service] ?? [0]
      list[list.count - 1] += max(0, new)
      minutes[service] = list
    }
  }

  /// The counts of a service, the current minute last.
  func errors(of service: String) -> [Int] { minutes[service] ?? [] }
}
