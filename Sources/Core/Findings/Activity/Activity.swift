/// What the log of one service holds over time, counted without judgement.
///
/// It covers the whole log in bounded memory, and the activities of two halves of a log give that
/// of the whole. The outages, their counts and times, and the charts of a report are read from it.
package struct Activity: Equatable, Sendable, Codable {
  /// The records, requests and errors by interval of time; empty for a log without times.
  package var intervals: IntervalCounts = IntervalCounts()
  /// The requests with a server error, on any route.
  package internal(set) var failures = Bursts()
  /// The same by time, route and status; nil if none is known.
  package internal(set) var failureCells: FailureCells?
  /// The times whose lines were deleted or forgotten, so that their silence means nothing; nil for none.
  package var lostPeriods: [ClosedRange<Timestamp>]?
  /// The requests with any other status.
  package internal(set) var answered: Int = 0
  /// The work that has succeeded, without probes; nil if none is known.
  package private(set) var served: Int?
  package private(set) var servedSpread: RequestSpread?
  package var lastRequests: LastRequests = LastRequests()
  /// The durations of all work, whatever its route; nil if the log tells none.
  package private(set) var timing: Timing?
  /// Answered probes end no gap; nil if no work is known.
  package private(set) var gaps: WorkGaps?
  /// Whether it joins logs that ran side by side, so that their order is not that of time.
  package var hasReplicas: Bool = false
  /// How many of the requests are jobs, which count with the status 200, 400 or 500; nil for none.
  package var jobs: Int?
  package var lines: LineKinds = LineKinds()
  var extent = Extent()
  private var routeTable = KindTable<Route>()
  /// Nil if no error is known.
  var errorGroups: ErrorGroups?
  /// Nil if none is known.
  private var other: OtherWork?

  /// The largest outages of a service that a report can tell.
  private static let maxFailureBursts = 64
  /// The rank of requests for something that does not exist; scanners ask for thousands of those.
  private static let rankOfNotFound = 31

  package init(isSmall: Bool = false) { lines.isSmall = isSmall }

  /// The kinds of all lines but access lines.
  package var kinds: [Kind] { lines.kinds(of: [.failure, .ready, .start, .other]) }
  package var routes: [Route] { routeTable.values }
  package var errors: ErrorGroups { errorGroups ?? ErrorGroups() }
  package var requests: Int { answered + failures.count }
  /// The word for its work.
  package var unit: WorkUnit { jobs == nil ? .request : jobs == requests ? .job : .operation }

  package var otherWork: OtherWork {
    get { other ?? OtherWork() }
    set { other = newValue }
  }

  /// The entries of one route, which has a second one for its responses of 404.
  package func routes(hash: UInt64) -> [Route] { routeTable.values(hash: hash) }

  /// Takes the routes of another activity that were last requested before a time.
  mutating func takeRoutes(of other: Activity, endingBefore time: Timestamp) {
    for (key, route) in zip(other.routeTable.keys, other.routes)
    where route.responses.allSatisfy({ responses in responses.last ?? time < time }) {
      routeTable.update(key, new: { route }) { _ in }
    }
  }

  /// Adds an error or a warning; `new` is called only for the first of a burst.
  package mutating func addError(_ key: ErrorGroup.Key, at place: Occurrence, new: () -> ErrorGroup)
  {
    if case nil = errorGroups { errorGroups = ErrorGroups() }
    var place = place
    place.successes = served ?? 0
    errorGroups?.add(key, at: place, new: new)
  }

  /// Adds a request; where routes are too many, those with few `segments` in their path are kept.
  package mutating func addRequest(
    status: Int, seconds: Double? = nil, hash: UInt64, segments: Int, at place: Occurrence,
    isAnsweredProbe: Bool = false, spread: RequestSpread? = nil, exactPath: UInt64? = nil,
    route: () -> String,
    sample: () -> Evidence
  ) {
    let request = Request(kind: hash, status: status, record: place.record, time: place.time)
    if isAnsweredProbe {
      lastRequests.addProbe(request)
    } else {
      lastRequests.add(request, line: sample)
      if request.isSuccess { addServed(1, spread) }
      if case nil = gaps { gaps = WorkGaps(at: place) }
      gaps?.add(place)
    }
    if let seconds {
      if case nil = timing { timing = Timing() }
      timing?.add(seconds: seconds, at: place)
    }
    var place = place
    place.successes = answered
    if request.outcome == .failed {
      failures.add(place, spread: spread, pause: .work, limit: Self.maxFailureBursts)
      if case nil = failureCells { failureCells = FailureCells() }
      failureCells?.add(route: hash, status: status, at: place)
    } else {
      answered += 1
    }
    let rank =
      request.response == .notFound ? Self.rankOfNotFound : min(segments, Self.rankOfNotFound - 1)
    let key = KindTable<Route>.key(rank: rank, hash: hash)
    let ofPath = spread?.with(path: exactPath)
    routeTable.update(key, new: { Route(route()) }) {
      $0.add(status: status, seconds: seconds, at: place, spread: ofPath, sample: sample)
    }
    guard request.outcome == .refused else { return }
    // Once a route has an entry of its own, no scanner displaces its runs of 404s.
    let own = request.response == .notFound ? routeTable.key(before: key) : nil
    routeTable.update(own ?? key, new: { Route(route()) }) {
      $0.addRefusal(status: status, at: place, ofPath, line: sample())
    }
  }

  private mutating func addServed(_ count: Int, _ spread: RequestSpread?) {
    served = (served ?? 0) + count
    if case nil = servedSpread { servedSpread = spread }
    servedSpread?.add(spread)
  }

  /// Appends a later part of the log, which begins after so many lines, or another log.
  package mutating func append(_ later: Activity, lines: Int = 0) {
    let start = Occurrence(record: records, line: lines, time: nil)
    let afterRequests = Occurrence(record: records, line: lines, time: nil, successes: answered)
    intervals.merge(later.intervals)
    failures.append(
      later.failures, after: afterRequests, pause: .work, limit: Self.maxFailureBursts)
    if let more = later.failureCells {
      failureCells = failureCells ?? FailureCells()
      failureCells?.append(more, after: afterRequests)
    }
    if let more = later.lostPeriods { lostPeriods = (lostPeriods ?? []) + more }
    answered += later.answered
    if let more = later.timing {
      timing = timing ?? Timing()
      timing?.append(more, after: start)
    }
    gaps = later.gaps?.appended(to: gaps, after: start) ?? gaps
    if let more = later.jobs { jobs = (jobs ?? 0) + more }
    lastRequests.append(later.lastRequests, after: start)
    hasReplicas = hasReplicas || later.hasReplicas
    if let more = later.errorGroups {
      errorGroups = errors
      var afterServed = start
      afterServed.successes = served ?? 0
      errorGroups?.append(more, after: afterServed)
    }
    if let more = later.other { otherWork.add(more) }
    if let more = later.served { addServed(more, later.servedSpread) }
    self.lines.append(later.lines, after: start)
    append(later.extent, lines: lines)
    var routes = later.routes
    // The 404s with which the later part begins continue the runs of a route that is known here.
    for (index, key) in later.routeTable.keys.enumerated()
    where routes[index].responses.first?.kind == .notFound {
      guard let own = routeTable.key(before: key) else { continue }
      let route = routes[index]
      routeTable.update(own, new: { route }) { $0.appendUsage(of: route, after: start) }
      routes[index].usage = nil
    }
    for (key, route) in zip(later.routeTable.keys, routes) {
      routeTable.update(key, new: { Route(route.text) }) { $0.append(route, after: start) }
    }
  }

  /// Whether the numbers of a stored activity are ones that a log can have.
  package var isPlausible: Bool {
    answered.isPlausibleCount && jobs?.isPlausibleCount != false && failures.isPlausible
      && gaps?.isPlausible != false && timing?.isPlausible != false && lastRequests.isPlausible
      && errors.isPlausible && otherWork.isPlausible
      && served?.isPlausibleCount != false
      && lines.isPlausible && extent.isPlausible && routeTable.isPlausible
      && routes.allSatisfy(\.isPlausible)
  }
}

/// What the work of a service consists of; operations are requests and jobs together.
package enum WorkUnit: String, Sendable {
  case request, job, operation
}
