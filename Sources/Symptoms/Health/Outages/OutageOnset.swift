package import Findings

/// What began with an outage: new kinds of lines, and the ends and starts of runs.
///
/// This needs no knowledge of a program's wording. A line belongs to an outage if it came with
/// the failures, and the quiet times lack it.
struct OutageOnset {
  /// A kind of line that began with the outage.
  struct Line {
    let service: ServiceTimeline
    let symptom: Symptom
    let evidence: Evidence

    var name: String { service.name }

    var identity: ErrorIdentity { ErrorIdentity(message: evidence.text) }

    var decisive: DecisiveLine {
      DecisiveLine(service: name, evidence: evidence, failureClass: symptom.failureClass)
    }

    /// Whether it only says that another service did not respond.
    var passesOn: Bool {
      symptom.isAboutPeer
        || service.isProxy && (!symptom.peers.isEmpty || symptom.failureClass == nil)
    }

    /// Whether it is known as harmless, and came too seldom to be more than that.
    var isAside: Bool { symptom.isRoutine && !symptom.isSeries }

    /// Whether a working server logs it about a client that it turns away.
    var blamesClient: Bool { symptom.isAboutClient && !isOfApplication }

    /// Where connections are unknown, a server is what gets ready and is no application.
    var isOfServer: Bool { !isOfApplication && service.log.ready != nil }

    private var isOfApplication: Bool { symptom.isException || service.activity.requests > 0 }
  }

  var outage: Outage
  let services: [ServiceTimeline]
  /// The failures of the other faults that the front had meanwhile.
  private let concurrent: [Burst]
  /// The failures of the front's other faults and deployments.
  let neighbors: [Burst]
  /// The best explanation first.
  var lines: [Line] = []
  /// The new lines about long waits, such as slow queries, the earliest first.
  private(set) var waits: [DecisiveLine] = []
  /// The server whose new line explains the error of its client.
  private(set) var serverAtOnset: String?
  /// The services that started just before it, as after a deployment.
  private(set) var deployed: Set<String> = []
  /// The services whose program ended or was paused when it began, or that started again and again.
  private(set) var ended: [ServiceTimeline] = []

  init(
    _ outage: Outage, among all: [Outage], _ services: [ServiceTimeline],
    _ read: OutagePeriods.LineReader
  ) {
    self.outage = outage
    let others = all.filter { other in
      other.front == outage.front && other.failures != outage.failures && !other.isOfWaiting
    }
    func isConcurrent(_ other: Outage) -> Bool { outage.isConcurrent && other.isConcurrent }
    concurrent = others.filter(isConcurrent).map(\.failures)
    neighbors = others.filter { other in !isConcurrent(other) }.map(\.failures)
    // Without times, only the lines of the front's own log can be placed.
    self.services = outage.first == nil ? services.filter { $0.name == outage.front } : services
    var starts: [(service: ServiceTimeline, time: Timestamp)] = []
    for service in self.services.prefix(OutagePolicy.maxServices) {
      let every = service.starts
      let ages = every.compactMap { outage.failures.first.seconds(since: $0.last) }
      if ages.contains(where: (0...HealthPolicy.repairDelay).contains) {
        deployed.insert(service.name)
      }
      let own = every.filter { isDuring($0) }
      if let last = own.compactMap(\.last.time).max() { starts.append((service, last)) }
      let hasEnded = endedAtOnset(service, isRestarted: !own.isEmpty)
      if isLooping(service) || hasEnded && endExplainsFailures(service) { ended.append(service) }
    }
    self.outage.restarted = starts.sorted { $0.time < $1.time }.map(\.service.name)
    lines = withoutErrorsOfRepair(newLines(among: all, read)).sorted {
      Self.rank($0) > Self.rank($1)
    }
    if let line = serverLine(among: all) { lines.insert(line, at: 0); serverAtOnset = line.name }
    if outage.status == .over, outage.kind == .failed, isInterruption {
      self.outage.status = .interruption
    }
    guard outage.isOfWaiting else { return }
    waits = newKinds(among: all) { service, kind in WorkSign.wait.isIn(service.message(of: kind)) }
      .filter { _, kind, burst in
        burst.count >= HealthPolicy.minRepeats || WorkSign.lockWait.isIn(kind.text)
      }
      .sorted { $0.burst.first.record < $1.burst.first.record }
      .map { service, kind, burst in service.line(kind, at: burst.first) }
  }

  /// Whether the work succeeded before, so that the stack was set up right then.
  var followsSuccess: Bool { outage.failures.first.successes > 0 }

  func service(_ name: String) -> ServiceTimeline? { services.first { $0.name == name } }

  /// A reason of its own goes before an echo, a known message before an unknown one, and an error
  /// that came with each failure before one that came once.
  private static func rank(_ line: Line) -> (Int, Int, Int, Int) {
    (
      line.passesOn ? 0 : line.isAside ? 1 : 2, line.symptom.failureClass == nil ? 0 : 1,
      line.symptom.level >= .error ? 1 : 0, line.symptom.count
    )
  }

  // MARK: Lines

  typealias NewKind = (service: ServiceTimeline, kind: Activity.Kind, burst: Burst)

  func newKinds(
    among all: [Outage], where isWanted: (ServiceTimeline, Activity.Kind) -> Bool
  ) -> [NewKind] {
    var found: [NewKind] = []
    for service in services.prefix(OutagePolicy.maxServices) {
      for kind in service.notableKinds {
        let bursts = kind.bursts.kept.filter(beganWithOutage).filter(isOfThisFault)
        guard let burst = bursts.max(by: { $0.count < $1.count }),
          isWanted(service, kind), isNew(kind, burst, in: service, among: all)
        else { continue }
        found.append((service, kind, burst))
      }
    }
    return found
  }

  private func newLines(among all: [Outage], _ read: OutagePeriods.LineReader) -> [Line] {
    // The server that a lost route now leads to rightly finds nothing.
    let found = newKinds(among: all) { service, kind in
      outage.isOfRefusals
        ? kind.role == .error && outage.services.contains(service.name) : kind.role.isTrouble
    }
    let likeliest = found.sorted { left, right in
      guard left.kind.role == right.kind.role else { return left.kind.role < right.kind.role }
      return left.burst.count > right.burst.count
    }
    return likeliest.prefix(OutagePolicy.maxLines).compactMap { service, kind, burst in
      let kind = service.sampled(kind, at: burst.first)
      guard let symptom = read(kind, burst, service.name),
        // A program that starts warns about many things; a proxy warns once of a server that is down.
        symptom.level >= .error || symptom.isSeries && !outage.restarted.contains(service.name)
          || service.isProxy && symptom.isAboutPeer
      else { return nil }
      // A harmless line, or one refused login, may explain failures only if it comes with them.
      let isStrayLogin = symptom.failureClass == .wrongCredentials && burst.count == 1
      let silence = outage.failures.first.seconds(since: burst.last) ?? 0
      if symptom.isRoutine || isStrayLogin && !outage.countsRequests,
        silence > HealthPolicy.sameEvent
      {
        return nil
      }
      var evidence = service.line(kind, at: burst.first).evidence
      evidence.text = service.errorText(of: kind, in: symptom.text)
      return Line(service: service, symptom: symptom, evidence: evidence)
    }
  }

  /// Leaves out the failed connections that came only with the restart which ended another error.
  private func withoutErrorsOfRepair(_ lines: [Line]) -> [Line] {
    func isLate(_ line: Line) -> Bool {
      line.symptom.first.seconds(since: Moment(outage.failures.first)) ?? 0 > OutagePolicy.lead
    }
    let hasEarlierError = lines.contains { line in
      !line.passesOn && line.symptom.isSeries && !isLate(line)
    }
    guard hasEarlierError, !outage.restarted.isEmpty else { return lines }
    return lines.filter { line in !line.passesOn || !isLate(line) }
  }

  /// Whether a burst lies more in another outage than in this one, or as much in a shorter one.
  func belongsToNeighbor(_ burst: Burst) -> Bool {
    let own = burst.sharedSeconds(with: outage.failures)
    return neighbors.contains { other in
      let shared = burst.sharedSeconds(with: other)
      guard shared >= -HealthPolicy.sameAttempt else { return false }
      guard abs(shared - own) <= HealthPolicy.sameAttempt else { return shared > own }
      return other.seconds ?? 0 < outage.failures.seconds ?? 0
    }
  }

  /// Whether no other fault fits the times of a burst better.
  func isOfThisFault(_ burst: Burst) -> Bool {
    guard !belongsToNeighbor(burst) else { return false }
    guard !concurrent.isEmpty else { return true }
    let isCutOff = services.contains { service in service.activity.isLost(after: burst) }
    func distance(to failures: Burst) -> Double {
      if burst.count >= HealthPolicy.minRepeats, !isCutOff { return burst.distance(to: failures) }
      return abs(burst.first.seconds(since: failures.first) ?? 0)
    }
    return concurrent.allSatisfy { other in distance(to: other) >= distance(to: outage.failures) }
  }

  /// Whether a burst lies within the outage, and either repeats or came at its beginning.
  private func beganWithOutage(_ burst: Burst) -> Bool {
    let failures = outage.failures
    guard let delay = burst.first.seconds(since: failures.first),
      let overhang = burst.last.seconds(since: failures.last),
      let sinceEnd = burst.first.seconds(since: failures.last)
    else {
      return outage.first == nil
        && burst.first.record >= failures.first.record - HealthPolicy.lastRecords
        && burst.first.record <= failures.last.record
    }
    let outlasts = outage.status != .ongoing && overhang > HealthPolicy.repairDelay
    guard delay >= -HealthPolicy.repairDelay, sinceEnd <= 0, !outlasts else { return false }
    if burst.count >= HealthPolicy.minRepeats {
      return burst.last.seconds(since: failures.first) ?? 0 >= -OutagePolicy.lead
    }
    return (-OutagePolicy.lead...OutagePolicy.lag).contains(delay)
  }

  /// Whether the quiet times have far fewer of these lines than the outage.
  private func isNew(
    _ kind: Activity.Kind, _ burst: Burst, in service: ServiceTimeline, among all: [Outage]
  ) -> Bool {
    // A warning that came all along is no sign, however few quiet times the log has.
    let lead = outage.failures.first.seconds(since: burst.first) ?? 0
    let pace = (burst.seconds ?? 0) / Double(max(1, burst.count - 1))
    if kind.role != .error, lead > OutagePolicy.lead, pace > OutagePolicy.lag { return false }
    // A few lines of a kind that also comes while all is well must go with most failures.
    let share = (burst.sharedSeconds(with: outage.failures) + 1) / ((burst.seconds ?? 0) + 1)
    let inside = Double(burst.count) * max(0, share)
    if outage.failedRequests != nil, inside < Double(HealthPolicy.longSeries),
      inside * HealthPolicy.margin < Double(outage.failures.count)
    {
      let strays = kind.bursts.kept.flatMap { [$0.first, $0.last] }.filter { place in
        place.time != nil
          && !all.contains { $0.overlaps(place.time, nil, within: OutagePolicy.lead) }
      }
      if Set(strays.map(\.record)).count > 1 { return false }
    }
    let inOutages = kind.bursts.kept.filter { other in
      other == burst
        || all.contains {
          $0.overlaps(other.first.time, other.last.time, within: OutagePolicy.lead)
        }
    }
    let elsewhere = kind.bursts.count - inOutages.reduce(0) { $0 + $1.count }
    guard elsewhere > 0 else { return true }
    // A line of quiet times may be more frequent by chance, and then few failures come with it.
    let isRareAmongFailures = burst.count * HealthPolicy.workPerError < outage.failures.count
    if outage.kind == .failed, isRareAmongFailures { return false }
    if lead > 0, let earlier = kind.bursts.kept.first, !inOutages.contains(earlier),
      Self.continues(earlier, as: burst)
    {
      return false
    }
    var (during, whole) = (
      Double(burst.last.record - burst.first.record), Double(service.log.end.record)
    )
    if let seconds = outage.failures.seconds, let start = service.log.start,
      let end = service.log.end.time
    {
      (during, whole) = (seconds, end.seconds(since: start))
    }
    let expected = Double(elsewhere) * during / max(1, whole - during)
    return burst.count >= HealthPolicy.minRepeats
      && Double(burst.count) >= OutagePolicy.newLineFactor * expected
  }

  /// Whether a line has come at one rate since its log began, except while the whole log paused.
  private static func continues(_ earlier: Burst, as later: Burst) -> Bool {
    guard earlier.count >= HealthPolicy.minRepeats, let seconds = earlier.seconds,
      seconds > OutagePolicy.lead, let laterSeconds = later.seconds
    else { return false }
    let recordGap = Double(earlier.last.record - earlier.first.record) / Double(earlier.count - 1)
    let pause = max(earlier.first.record, later.first.record - earlier.last.record)
    let expected = Double(earlier.count) * laterSeconds / seconds
    return recordGap > 1 && Double(later.count) < HealthPolicy.margin * expected
      && Double(pause) <= max(Double(HealthPolicy.lastRecords), HealthPolicy.quietGaps * recordGap)
  }
}

extension ServiceTimeline {
  private var allRuns: [ContainerTimeline.Run] {
    (container?.earlierRuns ?? []) + (container?.runs ?? [])
  }

  /// The starts that its ready lines and the engine show.
  package var starts: [Burst] {
    let times = ([container?.started] + allRuns.map(\.start)).compactMap { $0 }
    let recorded = times.map { Occurrence(record: 0, line: 0, time: $0) }
    return readyLines + recorded.map { Burst(first: $0, last: $0, count: 1) }
  }

  /// Whether a ready line follows a reload of its configuration, and no start of its container.
  package func isReload(at start: Timestamp) -> Bool {
    func isJustBefore(_ time: Timestamp?) -> Bool {
      time.map { time in (0...OutagePolicy.lag).contains(start.seconds(since: time)) } ?? false
    }
    let lines = activity.kinds.filter { kind in WorkSign.configurationReload.isIn(kind.text) }
    return lines.flatMap(\.bursts.kept).contains { burst in isJustBefore(burst.last.time) }
      && !([container?.started] + allRuns.map(\.start)).contains(where: isJustBefore)
  }

  /// The times of the lines about its own stops.
  var loggedStops: [Timestamp] {
    let kinds = activity.kinds.filter { kind in
      kind.role != .error && WorkSign.stop.isIn(kind.text)
    }
    return kinds.flatMap(\.bursts.kept).flatMap { [$0.first, $0.last] }.compactMap(\.time)
  }

  /// The ends of its runs that the engine knows.
  var ends: [Timestamp] { (allRuns.map(\.end) + [container?.finished]).compactMap { $0 } }

  /// The first line about its own stop, within some seconds from a moment.
  func stopLine(_ seconds: ClosedRange<Double>, from moment: Occurrence) -> DecisiveLine? {
    let lines = activity.kinds.filter { $0.role != .error }.flatMap { kind in
      kind.bursts.kept.map(\.first).filter { place in
        seconds.contains(place.seconds(since: moment) ?? .infinity) && WorkSign.stop.isIn(kind.text)
      }.map { line(kind, at: $0) }
    }
    return lines.min { $0.evidence.line ?? 0 < $1.evidence.line ?? 0 }
  }

  /// A line without the logger's timestamp, or only its error if the line holds that as JSON.
  fileprivate func errorText(of kind: Activity.Kind, in line: String) -> String {
    let group = activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }
    guard let error = group?.error else { return line }
    if error.type != nil, line.contains("{\"") { return error.text }
    guard line.first?.isNumber == true else { return line }
    guard let range = line.firstRange(of: error.text) else {
      return error.type != nil && line.hasSuffix(error.message) ? error.text : line
    }
    return String(line[range.lowerBound...])
  }

  /// A kind may keep all fields of a structured warning; its error group has the message alone.
  func message(of kind: Activity.Kind) -> String {
    let group = activity.errors.all.first {
      $0.first.record == kind.bursts.kept.first?.first.record
    }
    return group?.sample.text ?? String(kind.text.prefix { $0 != "\n" })
  }

  private func instance(of kind: Activity.Kind, at place: Occurrence) -> ErrorGroup.Instance? {
    activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }?
      .instance(at: place)
  }

  /// The kind without the values of its first record, if no sample of a later burst was kept.
  fileprivate func sampled(_ kind: Activity.Kind, at place: Occurrence) -> Activity.Kind {
    guard kind.bursts.kept.first?.first != place, instance(of: kind, at: place) == nil else {
      return kind
    }
    var own = kind
    let group = activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }
    if let latest = kind.latest, kind.bursts.kept.last?.first == place {
      own.first = latest
    } else if let error = group?.error, error.type != nil, place.time != nil {
      own.first.excerpt = Excerpt(written: error.text, message: error.text)
    }
    return own
  }

  /// A line of the burst that begins at a place, with the values of that time where they were kept.
  func line(_ kind: Activity.Kind, at place: Occurrence) -> DecisiveLine {
    // A kind may have begun in the log of an earlier container.
    let isLatest = kind.bursts.kept.dropFirst().last?.first == place
    let ofLatest = isLatest ? kind.latest?.excerpt.words.message.prefix { $0 != "\n" } : nil
    let text = instance(of: kind, at: place)?.line.text ?? ofLatest.map(String.init)
    let evidence = Evidence(
      source: isLatest ? kind.latest?.source ?? kind.source : kind.source, line: place.line,
      time: place.time, text: text ?? message(of: kind), errorKey: kind.first.errorKey)
    return DecisiveLine(service: name, evidence: evidence)
  }
}
