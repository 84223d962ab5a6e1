import Findings

/// The signs of a stall in which no job is logged at all.
extension GapPeriods {
  /// Whether the last lines of the log, written in the gap, count ever more jobs that wait.
  func hasBacklogGrown(in gap: Burst) -> Bool {
    let lines = log.activity.lines.tail.filter { line in
      gap.first.record < line.place.record && line.place.record < gap.last.record
    }
    let inOrder = lines.sorted { left, right in left.place.record < right.place.record }
    let lengths = inOrder.compactMap { line in Self.backlog(in: line.excerpt.words.written) }
    guard let first = lengths.first, let last = lengths.last else { return false }
    return last > first && last >= OutagePolicy.minMissedWork && lengths == lengths.sorted()
  }

  /// Whether a session of one of its servers began to wait with the gap, and waited for long.
  func waitsForLock(in gap: Burst) -> Bool {
    let needed = log.service.dependencies
    return services.prefix(OutagePolicy.maxServices).contains { server in
      guard needed.isEmpty || needed.contains(server.name) else { return false }
      return server.logs(.lockWait, within: OutagePolicy.lead, after: gap.first)
        && !server.logs(.lockGranted, within: OutagePolicy.minStall, after: gap.first)
    }
  }

  /// The 57 of `depth=57`, `queue length: 57` or `57 jobs pending`.
  private static func backlog(in line: String) -> Int? {
    let words = line.split { character in !character.isLetter && !character.isNumber }
    let numbers = words.indices.filter { index in Int(words[index]) != nil }
    func namesBacklog(_ words: ArraySlice<Substring>) -> Bool {
      WorkSign.backlog.isIn(words.joined(separator: " "))
    }
    let afterName = numbers.first { index in namesBacklog(words[..<index].suffix(2)) }
    let beforeName = numbers.last { index in namesBacklog(words[index...].prefix(3)) }
    return (afterName ?? beforeName).flatMap { index in Int(words[index]) }
  }
}

extension ServiceTimeline {
  fileprivate func logs(_ sign: WorkSign, within seconds: Double, after start: Occurrence) -> Bool {
    activity.kinds.contains { kind in
      let delays = kind.bursts.kept.compactMap { burst in burst.first.seconds(since: start) }
      return delays.contains(where: (0...seconds).contains) && sign.isIn(kind.text)
    }
  }
}
