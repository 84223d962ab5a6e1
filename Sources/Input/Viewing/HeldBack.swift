/// Output of a followed log that waits for its time, in its order.
package struct HeldBack<Value> {
  private var waiting: ArraySlice<(value: Value, due: ContinuousClock.Instant)> = []

  package init() {}

  /// It also waits for all that was added before it.
  package mutating func add(_ value: Value, until due: ContinuousClock.Instant) {
    waiting.append((value, due))
  }

  /// Removes the oldest value if it is due.
  package mutating func next(at now: ContinuousClock.Instant) -> Value? {
    waiting.first.flatMap { oldest in oldest.due <= now ? next() : nil }
  }

  /// Removes the oldest value, whether it is due or not.
  package mutating func next() -> Value? {
    // A slice keeps what it has dropped.
    defer { if waiting.startIndex > waiting.count { waiting = ArraySlice(Array(waiting)) } }
    return waiting.popFirst()?.value
  }
}
