/// What the log of one service holds over time, counted without judgement.
///
/// It covers the whole log in bounded memory, and the activities of two halves of a log give that
/// of the whole. The outages, their counts and times, and the charts of a report are read from it.
package struct Activity: Equatable, Sendable, Codable {
  /// The records, requests and errors by interval of time; empty for a log without times.
  package var intervals: IntervalCounts = IntervalCounts()
  /// The requests with a server error, on any route.
  package private(set) var failures = Bursts()
  /// The requests with any other status.
  package private(set) var answered: Int = 0
  package var lastRequests: LastRequests = LastRequests()
  /// Nil without work, and in what earlier releases stored.
  package private(set) var gaps: WorkGaps?
  /// Whether it joins logs that ran side by side, so that their order is not that of time.
  package var hasReplicas: Bool = false
  /// How many of the requests are jobs, which count with the status 200 or 500; nil for none.
  package var jobs: Int?
  /// Apart, so that a flood of one sort does not push out the others.
  private var troubleKinds = KindTable<Kind>()
  private var otherKinds = KindTable<Kind>()
  private var routeTable = KindTable<Route>()
  /// Nil without errors, and in what earlier releases stored.
  private var errorGroups: ErrorGroups?

  /// The largest outages of a service that a report can tell.
  private static let maxFailureBursts = 64
  /// The rank of requests for something that does not exist; scanners ask for thousands of those.
  private static let rankOfNotFound = 31

  package init() {}

  package var kinds: [Kind] { troubleKinds.values + otherKinds.values }
  package var routes: [Route] { routeTable.values }
  package var errors: ErrorGroups { errorGroups ?? ErrorGroups() }
  package var requests: Int { answered + failures.count }
  /// The word for its work.
  package var unit: WorkUnit { jobs == nil ? .request : jobs == requests ? .job : .operation }

  /// The entries of one kind of line, which has one for each role in which it was added.
  package func kinds(hash: UInt64) -> [Kind] {
    troubleKinds.values(hash: hash) + otherKinds.values(hash: hash)
  }

  /// The entries of one route, which has a second one for its responses of 404.
  package func routes(hash: UInt64) -> [Route] { routeTable.values(hash: hash) }

  /// Counts any record in its interval; `trouble` is the severity of a warning or an error.
  package mutating func count(
    at time: Timestamp, status: Int?, seconds: Double? = nil, trouble: Severity?
  ) {
    intervals.add(at: time, status: status, seconds: seconds, trouble: trouble)
  }

  /// Adds a line; `sample` is called only for a new kind.
  package mutating func addLine(
    _ role: LineRole, hash: UInt64, at place: Occurrence, sample: () -> Kind
  ) {
    let key = KindTable<Kind>.key(rank: role.rawValue, hash: hash)
    func add(to kind: inout Kind) { kind.bursts.add(place, pause: .silence, limit: kind.maxBursts) }
    if role.isTrouble {
      troubleKinds.update(key, new: sample, add)
    } else {
      otherKinds.update(key, new: sample, add)
    }
  }

  /// Adds an error or a warning; `new` is called only for the first of its group.
  package mutating func addError(_ key: ErrorGroup.Key, at place: Occurrence, new: () -> ErrorGroup)
  {
    if errorGroups == nil { errorGroups = ErrorGroups() }
    errorGroups?.add(key, at: place, new: new)
  }

  /// Adds a request; where routes are too many, those with few `segments` in their path are kept.
  package mutating func addRequest(
    status: Int, seconds: Double? = nil, hash: UInt64, segments: Int, at place: Occurrence,
    route: () -> String,
    sample: () -> Evidence
  ) {
    lastRequests.add(
      Request(kind: hash, status: status, record: place.record, time: place.time), line: sample)
    if case nil = gaps { gaps = WorkGaps(at: place) }
    gaps?.add(place)
    var place = place
    place.successes = answered
    if status >= 500 {
      failures.add(place, pause: .work, limit: Self.maxFailureBursts)
    } else {
      answered += 1
    }
    let rank = status == 404 ? Self.rankOfNotFound : min(segments, Self.rankOfNotFound - 1)
    routeTable.update(KindTable<Route>.key(rank: rank, hash: hash), new: { Route(route()) }) {
      $0.add(status: status, seconds: seconds, at: place, sample: sample)
    }
  }

  /// Appends a later part of the log, which begins after so many records and lines.
  package mutating func append(_ later: Activity, records: Int, lines: Int) {
    let start = Occurrence(record: records, line: lines, time: nil)
    let afterRequests = Occurrence(record: records, line: lines, time: nil, successes: answered)
    intervals.merge(later.intervals)
    failures.append(
      later.failures, after: afterRequests, pause: .work, limit: Self.maxFailureBursts)
    answered += later.answered
    gaps = later.gaps?.appended(to: gaps, after: start) ?? gaps
    if let more = later.jobs { jobs = (jobs ?? 0) + more }
    lastRequests.append(later.lastRequests, after: start)
    hasReplicas = hasReplicas || later.hasReplicas
    if let more = later.errorGroups {
      errorGroups = errors
      errorGroups?.append(more, after: start)
    }
    Self.append(later.troubleKinds, to: &troubleKinds, after: start)
    Self.append(later.otherKinds, to: &otherKinds, after: start)
    for (key, route) in zip(later.routeTable.keys, later.routeTable.values) {
      routeTable.update(key, new: { Route(route.text) }) { $0.append(route, after: start) }
    }
  }

  private static func append(
    _ later: KindTable<Kind>, to table: inout KindTable<Kind>, after start: Occurrence
  ) {
    for (key, kind) in zip(later.keys, later.values) {
      var empty = kind
      empty.bursts = Bursts()
      table.update(key, new: { empty }) {
        $0.bursts.append(kind.bursts, after: start, pause: .silence, limit: kind.maxBursts)
      }
    }
  }

  /// Whether the numbers of a stored activity are ones that a log can have.
  package var isPlausible: Bool {
    answered.isPlausibleCount && jobs?.isPlausibleCount != false && failures.isPlausible
      && gaps?.isPlausible != false && lastRequests.isPlausible && errors.isPlausible
      && troubleKinds.isPlausible && otherKinds.isPlausible && routeTable.isPlausible
      && kinds.allSatisfy(\.bursts.isPlausible) && routes.allSatisfy(\.isPlausible)
  }
}

/// What the work of a service consists of; operations are requests and jobs together.
package enum WorkUnit: String, Sendable {
  case request, job, operation
}
