import Findings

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
    var blamesClient: Bool { symptom.isAboutClient && !isFromApplication }

    /// Where connections are unknown, a server is what gets ready and is no application.
    var isFromServer: Bool { !isFromApplication && service.log.ready != nil }

    private var isFromApplication: Bool { symptom.isException || service.activity.requests > 0 }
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
      other.front == outage.front && other.failures != outage.failures && !other.keepsClientsWaiting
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
    guard outage.keepsClientsWaiting else { return }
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
        let bursts = kind.bursts.kept.filter { burst in
          beganWithOutage(burst, in: service) && belongsToThisFault(burst)
        }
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
      outage.consistsOfRefusals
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

  /// Whether a gateway missed its server only for moments, and that server answered the other failures.
  private var hasOnlyMomentsWithoutServer: Bool {
    guard let front = service(outage.front), let seconds = outage.failures.seconds else {
      return false
    }
    let missed = FailedWork.all(of: outage, in: front.activity).filter(\.isGatewayError)
    let moments = missed.overlapping(within: OutagePolicy.lead, by: \.failures).compactMap(\.span)
    return !missed.isEmpty && 2 * missed.total < outage.failures.count
      && moments.compactMap(\.seconds).reduce(0, +) * Double(HealthPolicy.workPerError) < seconds
      && (outage.restarted + unlogged).contains { name in name != front.name }
  }

  /// Leaves out the failed connections that came only with the restarts around another error.
  private func withoutErrorsOfRepair(_ lines: [Line]) -> [Line] {
    if outage.status == .over, hasOnlyMomentsWithoutServer {
      return lines.filter { line in
        let length = line.symptom.last.seconds(since: line.symptom.first) ?? 0
        return !line.passesOn || !line.service.isProxy && length > OutagePolicy.lag
      }
    }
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
  func belongsToThisFault(_ burst: Burst) -> Bool {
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
  private func beganWithOutage(_ burst: Burst, in service: ServiceTimeline) -> Bool {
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
    // A proxy declares a server down only after several failed health checks.
    let maxDelay = service.isProxy ? OutagePolicy.lead : OutagePolicy.lag
    return (-OutagePolicy.lead...maxDelay).contains(delay)
  }

  /// Whether the quiet times have far fewer of these lines than the outage.
  private func isNew(
    _ kind: Activity.Kind, _ burst: Burst, in service: ServiceTimeline, among all: [Outage]
  ) -> Bool {
    // A warning that came all along is no sign, however few quiet times the log has.
    let lead = outage.failures.first.seconds(since: burst.first) ?? 0
    let pace = (burst.seconds ?? 0) / Double(max(1, burst.count - 1))
    if kind.role != .error, lead > OutagePolicy.lead, pace > OutagePolicy.lag { return false }
    // A proxy that starts before its servers misses them, in the words of a later outage.
    let waits = service.isProxy ? kind.bursts.kept.filter(service.isAtFirstStart) : []
    // A few lines of a kind that also comes while all is well must go with most failures.
    let share = (burst.sharedSeconds(with: outage.failures) + 1) / ((burst.seconds ?? 0) + 1)
    let inside = Double(burst.count) * max(0, share)
    if outage.failedRequests != nil, inside < Double(HealthPolicy.longSeries),
      inside * HealthPolicy.margin < Double(outage.failures.count)
    {
      let later = kind.bursts.kept.filter { other in !waits.contains(other) }
      let strays = later.flatMap { [$0.first, $0.last] }.filter { place in
        place.time != nil
          && !all.contains { $0.overlaps(place.time, nil, within: OutagePolicy.lead) }
      }
      if Set(strays.map(\.record)).count > 1 { return false }
    }
    let inOutages = kind.bursts.kept.filter { other in
      other == burst || waits.contains(other)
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
