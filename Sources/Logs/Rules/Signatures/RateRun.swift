/// What a signature with a rate remembers of one source of one service.
///
/// A match counts when it lies in a run of `count` matches, one after the other, of which the last
/// came at most `within` after the first. Records without a time cannot be judged and never count.
/// The first and last matches are kept, so that runs over the edge of a part are found when the
/// parts are merged.
struct RateRun: Codable {
  private struct Mark: Codable {
    var sighting: MatchSample
    /// Whether it was returned as one that counts.
    var isShown = false

    var time: Int64 { sighting.nanoseconds ?? 0 }
  }

  /// The first matches, one fewer than the rate's count.
  private var head: [Mark] = []
  /// At least as many of the last ones, the newest at the end.
  private var tail: [Mark] = []
  private var total = 0

  /// Adds a match if it continues a run that counts, as nearly all of a flood do; it needs no sample here.
  mutating func continueRun(at time: Int64, rate: Rule.Rate) -> Bool {
    let kept = rate.count - 1
    guard kept > 0, head.count >= kept, tail.count >= kept, tail[tail.count - 1].isShown,
      time - tail[tail.count - kept].time <= rate.within
    else { return false }
    append(Mark(sighting: MatchSample(countedAt: time), isShown: true), kept: kept)
    return true
  }

  private mutating func append(_ mark: Mark, kept: Int) {
    if tail.count > 64, tail.count > 2 * kept { tail.removeFirst(tail.count - kept) }
    tail.append(mark)
    total += 1
  }

  /// Adds a match, and returns those that count by it, each once.
  mutating func add(_ sighting: MatchSample, rate: Rule.Rate) -> [MatchSample] {
    guard sighting.nanoseconds != nil else { return [] }
    let kept = rate.count - 1
    append(Mark(sighting: sighting), kept: kept)
    if head.count < kept { head.append(Mark(sighting: sighting)) }
    var shown: [MatchSample] = []
    let start = tail.count - rate.count
    guard start >= 0, tail[tail.count - 1].time - tail[start].time <= rate.within else { return [] }
    // Before one that is shown all of the run are.
    var index = tail.count - 1
    while index >= start, !tail[index].isShown {
      tail[index].isShown = true
      markHead(total - tail.count + index)
      shown.append(tail[index].sighting)
      index -= 1
    }
    return shown
  }

  /// Appends the run of the part that follows; the matches that count only by both together.
  mutating func append(_ next: RateRun, rate: Rule.Rate) -> [MatchSample] {
    let kept = rate.count - 1
    var next = next
    if tail.count > kept { tail.removeFirst(tail.count - kept) }
    let mine = tail.count
    var joined = tail + next.head
    var shown: [MatchSample] = []
    for end in mine..<max(mine, joined.count) where end >= kept {
      guard joined[end].time - joined[end - kept].time <= rate.within else { continue }
      for index in (end - kept)...end where !joined[index].isShown {
        joined[index].isShown = true
        shown.append(joined[index].sighting)
      }
    }
    for index in 0..<mine where joined[index].isShown {
      tail[index].isShown = true
      markHead(total - mine + index)
    }
    for index in mine..<max(mine, joined.count) where joined[index].isShown {
      next.head[index - mine].isShown = true
      let inTail = index - mine - (next.total - next.tail.count)
      if next.tail.indices.contains(inTail) { next.tail[inTail].isShown = true }
    }
    head += next.head.prefix(max(0, kept - head.count))
    tail += next.tail
    total += next.total
    return shown
  }

  private mutating func markHead(_ number: Int) {
    if head.indices.contains(number) { head[number].isShown = true }
  }

  mutating func shift(lines: Int) {
    for index in head.indices { head[index].sighting.shift(lines: lines) }
    for index in tail.indices { tail[index].sighting.shift(lines: lines) }
  }
}
