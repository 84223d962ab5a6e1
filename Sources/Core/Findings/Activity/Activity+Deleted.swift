/// Joins the activities of logs that the engine has deleted with those that follow them.
extension Activity {
  /// The time from which its lines are known.
  package var start: Timestamp? {
    let forgotten = lostPeriods?.first { lost in lost.lowerBound == extent.log.first }
    return forgotten?.upperBound ?? extent.log.first
  }

  package var end: Timestamp? { extent.log.last }

  /// The time of its last error or failed work.
  package var lastTrouble: Timestamp? {
    let ofErrors = errors.all.filter { group in !group.key.isWarning }.map(\.last)
    return (ofErrors + failures.kept.map(\.last)).compactMap(\.time).max()
  }

  /// Appends a later log; nobody has seen the lines between `seen` and its start.
  package mutating func append(_ later: Activity, lastSeen seen: Timestamp) {
    let lost = later.start.flatMap { start in start > seen ? seen...start : nil }
    if let start = later.start, let end, start < end { hasReplicas = true }
    var known = later
    // This activity has the lines that a watch has forgotten.
    known.lostPeriods?.removeAll { period in period.lowerBound == later.extent.log.first }
    append(known)
    if let lost { lostPeriods = (lostPeriods ?? []) + [lost] }
  }

  /// An activity of which only some errors are known, each with its extent, and the counts over time.
  package init(errors known: [(group: ErrorGroup, extent: Burst)], intervals: IntervalCounts) {
    self.init()
    self.intervals = intervals
    var groups: [ErrorGroup] = []
    for (var group, burst) in known {
      group.bursts = Bursts(burst)
      groups.append(group)
      var kind = Kind(sort: .failure, role: .error, key: LineKinds.key(.error, group.key.hash))
      kind.bursts = group.bursts
      kind.end = burst.last.record
      kind.first.source = group.sample.source
      kind.first.place = burst.first
      kind.first.level = .error
      kind.first.recordLevel = .error
      kind.first.excerpt = Excerpt(written: group.sample.text, message: group.sample.text)
      lines.restore(kind)
      extent.records = max(extent.records, burst.last.record)
      extent.log.addRecord(source: group.sample.source, time: burst.first.time)
      extent.log.addRecord(source: group.sample.source, time: burst.last.time)
    }
    errorGroups = ErrorGroups(groups)
  }

  /// What it shows of the time before another log of the same container begins; nil for nothing.
  ///
  /// Counts cannot be cut at any time, so the routes and the series that reach beyond it are left out.
  package func part(before time: Timestamp) -> Activity? {
    guard let start, let end, start < time else { return nil }
    guard end > time else { return self }
    var part = Activity()
    part.extent = extent
    part.extent.log.last = time
    part.lostPeriods = lostPeriods
    part.answered = answered
    part.intervals = intervals.part(before: time)
    part.failures = failures.part(before: time)
    if unit == .job { part.jobs = part.requests }
    part.takeRoutes(of: self, endingBefore: time)
    part.failureCells = failureCells?.part(before: time)
    let groups = errors.all.compactMap { whole -> ErrorGroup? in
      var group = whole
      group.bursts = whole.bursts.part(before: time)
      return group.count > 0 ? group : nil
    }
    part.errorGroups = ErrorGroups(groups)
    for var kind in kinds {
      kind.bursts = kind.bursts.part(before: time)
      if kind.latest?.place.time ?? time >= time { kind.latest = nil }
      if kind.bursts.count > 0 { part.lines.restore(kind) }
    }
    return part
  }
}
