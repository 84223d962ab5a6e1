/// How many errors each service wrote in each of the last minutes.
struct ErrorRates {
  private var minutes: [String: [Int]] = [:]
  private var known: [String: Int] = [:]
  private var minute = 0

  /// Minutes that are kept.
  private static let most = 10

  /// Takes the counts so far.
  ///
  /// - Parameters:
  ///   - counts: All errors of each service.
  ///   - minute: Counted from any moment.
  mutating func take(_ counts: [String: Int], minute: Int) {
    let passed = min(Self.most, max(0, minute - self.minute))
    self.minute = minute
    if passed > 0 {
      for service in minutes.keys {
        let list = (minutes[service] ?? []) + [Int](repeating: 0, count: passed)
        minutes[service] = Array(list.suffix(Self.most))
      }
    }
    for (service, count) in counts {
      // What was there at the first look may be of any time.
      let new = known[service].map { count - $0 } ?? 0
      known[service] = count
      var list = minutes[service] ?? [0]
      list[list.count - 1] += max(0, new)
      minutes[service] = list
    }
  }

  /// Those of a service, the present minute last.
  func errors(of service: String) -> [Int] { minutes[service] ?? [] }
}
