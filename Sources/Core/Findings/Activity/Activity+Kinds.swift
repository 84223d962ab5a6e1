extension Activity {
  /// The role of the event of a line.
  package enum LineRole: Int, Comparable, Sendable, Codable {
    case error
    case warning
    /// It has no such level, but a word of failure.
    case suspicious
    /// It may say that the program is ready.
    case ready
    case ordinary
    case debug

    package var isTrouble: Bool { self <= .suspicious }
    /// The sort of a line of which only the role is known.
    package var sort: LineKinds.Sort { isTrouble ? .failure : self == .ready ? .start : .other }

    package static func < (left: LineRole, right: LineRole) -> Bool {
      left.rawValue < right.rawValue
    }
  }

  /// The lines of a service that differ only in numbers and ids.
  package struct Kind: Equatable, Sendable, Codable {
    package let sort: LineKinds.Sort
    package let role: LineRole
    let key: UInt64
    package var first: LineSample = LineSample()
    /// The last record of a failure that has repeated.
    package var latest: LineSample?
    package internal(set) var bursts = Bursts()
    /// The number of its last record, or of the details that followed that.
    package internal(set) var end: Int = 0
    /// The shortest and the longest time between two of its records, in nanoseconds.
    package internal(set) var gaps: ClosedRange<Int64>?
    var unexplained: UnexplainedLines?
    /// Whether it is among the first of its sort, from which later ones mostly follow.
    var isEarly = false

    /// The message of its first record, bounded and not yet redacted.
    package var text: String {
      let message = first.excerpt.words.message
      return role.isTrouble ? message : String(message.prefix { $0 != "\n" })
    }
    package var source: String { first.source }
    package var isHarmless: Bool { first.isHarmless }

    /// Trouble and starts tell the story of an outage; ordinary lines only show that work arrived.
    private var maxBursts: Int { role >= .ordinary ? 8 : 16 }

    mutating func add(_ place: Occurrence) {
      addGap(until: place.time)
      bursts.add(place, pause: .silence, limit: maxBursts)
      end = place.record
    }

    mutating func append(_ later: Kind, after start: Occurrence) {
      if bursts.count == 0 {
        (first, latest) = (later.first.following(start), later.latest?.following(start))
      } else if sort.isFailure {
        latest = (later.latest ?? later.first).following(start)
        latest?.namedLevel = nil
        latest?.chain = nil
      }
      addGap(until: later.bursts.kept.first?.first.time)
      if let more = later.gaps { addGaps(more) }
      bursts.append(later.bursts, after: start, pause: .silence, limit: maxBursts)
      end = later.end + start.record
    }

    private mutating func addGap(until time: Timestamp?) {
      guard let time, let before = bursts.kept.last?.last.time else { return }
      let gap = max(0, time.nanoseconds &- before.nanoseconds)
      addGaps(gap...gap)
    }

    private mutating func addGaps(_ more: ClosedRange<Int64>) {
      let known = gaps ?? more
      gaps = min(known.lowerBound, more.lowerBound)...max(known.upperBound, more.upperBound)
    }

    var isPlausible: Bool {
      bursts.isPlausible && end.isPlausibleCount && first.place.isPlausible
        && latest?.place.isPlausible != false
    }
  }

  /// The requests of one method and path, whatever ids the path has.
  package struct Route: Equatable, Sendable, Codable {
    /// The responses of one status.
    package struct Responses: Equatable, Sendable, Codable {
      package var status: Int
      package var count: Int
      package var first: Timestamp?
      package var last: Timestamp?
      /// The line of the first of them.
      package var sample: Evidence

      package var outcome: WorkOutcome { WorkOutcome(status: status) }

      /// Adds more of them.
      ///
      /// The logs of replicas are appended one after the other, so the latest success may be in any.
      /// Errors and redirects keep the time of their last record, which ties them to their bursts.
      fileprivate mutating func add(count more: Int, last time: Timestamp?) {
        count += more
        if let last, let time, time < last, outcome == .done, kind != .redirect { return }
        last = time
      }
    }

    /// `POST /orders/*`; empty for a client that logs only the status.
    package var text: String
    /// Sorted by status.
    package private(set) var responses: [Responses] = []
    /// The responses with a status below 400, and those of them that are no redirect.
    package private(set) var successes: Int = 0
    package private(set) var pages: Int = 0
    /// Nil if no success is known.
    package private(set) var lastSuccess: Occurrence?
    /// The server errors, the other errors, and the redirects.
    package private(set) var failures = Bursts()
    package private(set) var refusals = Bursts()
    package private(set) var redirects = Bursts()
    /// The refusals with 499, whose clients gave up waiting; nil for none.
    package private(set) var abandoned: Bursts?
    /// The runs of temporary redirects that no page interrupts; nil for none.
    package private(set) var detours: Bursts?
    /// Nil if the log tells no durations.
    package private(set) var timing: Timing?
    /// Nil if nothing is known about its use.
    package internal(set) var usage: RouteUsage?

    package static let temporaryRedirects: [Int] = [302, 303, 307]
    private static let maxBursts = 8
    private static let maxRuns = maxBursts + Bursts.newestRuns
    /// A route that has more statuses than this answers at random.
    private static let maxStatuses = 12
    /// A client that leaves sooner has cancelled its request, and has not given up waiting.
    private static let minAbandonedSeconds = 0.4

    init(_ text: String) { self.text = text }

    /// The refusals since its last success, and the redirects since its last page.
    package var openRefusals: Burst? { refusals.last(after: successes) }
    package var openRedirects: Burst? { redirects.last(after: pages) }

    /// The responses to which a burst's last request belongs.
    package func responses(ending burst: Burst, where isWanted: (Responses) -> Bool) -> Responses? {
      let candidates = responses.filter { isWanted($0) && $0.last == burst.last.time }
      return candidates.max { $0.count < $1.count }
    }

    mutating func add(
      status: Int, seconds: Double?, at place: Occurrence, spread: RequestSpread? = nil,
      sample: () -> Evidence
    ) {
      if let seconds {
        if case nil = timing { timing = Timing() }
        timing?.add(seconds: seconds, at: place)
      }
      var place = place
      place.successes = successes
      let outcome = WorkOutcome(status: status)
      if outcome == .done { lastSuccess = place }
      if outcome == .done, case nil = usage { usage = RouteUsage() }
      usage?.add(outcome, spread)
      if outcome == .abandoned, seconds ?? .infinity >= Self.minAbandonedSeconds {
        abandoned = abandoned ?? Bursts()
        abandoned?.add(place, pause: .work, limit: Self.maxBursts)
      }
      switch outcome {
      case .failed:
        failures.add(
          place, spread: spread, pause: .success, limit: Self.maxRuns, newest: Bursts.newestRuns)
      case .refused, .abandoned: refusals.add(place, pause: .success, limit: 2)
      case .done where ResponseKind(status: status) == .redirect:
        place.successes = pages
        redirects.add(place, pause: .pageOrSecond, limit: 2)
        if Self.temporaryRedirects.contains(status) {
          if case nil = detours { detours = Bursts() }
          detours?.add(place, spread: spread, pause: .success, limit: Self.maxBursts)
        }
        successes += 1
      case .done:
        successes += 1
        pages += 1
      }
      if let index = responses.firstIndex(where: { $0.status == status }) {
        responses[index].add(count: 1, last: place.time)
      } else if responses.count < Self.maxStatuses || responses.last?.status ?? 0 > status {
        insert(
          Responses(status: status, count: 1, first: place.time, last: place.time, sample: sample())
        )
      }
    }

    mutating func addRefusal(
      status: Int, at place: Occurrence, _ spread: RequestSpread?, line: Evidence
    ) {
      var place = place
      place.successes = successes
      let hasFailed = failures.count > 0
      if case nil = usage { usage = RouteUsage() }
      usage?.updateRefusals(of: status) { known in
        known.add(at: place, spread, line: line, hasFailed: hasFailed)
      }
    }

    mutating func appendUsage(of later: Route, after earlier: Occurrence) {
      var earlier = earlier
      earlier.successes = successes
      if case nil = usage, later.usage != nil { usage = RouteUsage() }
      let hasFailed = (earlier: failures.count > 0, later: later.failures.count > 0)
      usage?.append(later.usage ?? RouteUsage(), after: earlier, hasFailed: hasFailed)
    }

    mutating func append(_ later: Route, after earlier: Occurrence) {
      appendUsage(of: later, after: earlier)
      if let more = later.timing {
        timing = timing ?? Timing()
        timing?.append(more, after: earlier)
      }
      var earlier = earlier
      earlier.successes = successes
      lastSuccess = later.lastSuccess?.following(earlier) ?? lastSuccess
      failures.append(
        later.failures, after: earlier, pause: .success, limit: Self.maxRuns,
        newest: Bursts.newestRuns)
      refusals.append(later.refusals, after: earlier, pause: .success, limit: 2)
      if let more = later.abandoned {
        abandoned = abandoned ?? Bursts()
        abandoned?.append(more, after: earlier, pause: .work, limit: Self.maxBursts)
      }
      earlier.successes = pages
      redirects.append(later.redirects, after: earlier, pause: .pageOrSecond, limit: 2)
      if let more = later.detours {
        detours = detours ?? Bursts()
        detours?.append(more, after: earlier, pause: .success, limit: Self.maxBursts)
      }
      successes += later.successes
      pages += later.pages
      for var more in later.responses {
        if let index = responses.firstIndex(where: { $0.status == more.status }) {
          responses[index].add(count: more.count, last: more.last)
        } else {
          more.sample.line = more.sample.line.map { $0 + earlier.line }
          insert(more)
        }
      }
    }

    private mutating func insert(_ new: Responses) {
      responses.insert(new, at: responses.firstIndex { $0.status > new.status } ?? responses.count)
      if responses.count > Self.maxStatuses { responses.removeLast() }
    }

    var isPlausible: Bool {
      let counts = [successes, pages] + responses.flatMap { [$0.count, $0.sample.line ?? 0] }
      return counts.allSatisfy(\.isPlausibleCount) && timing?.isPlausible != false
        && lastSuccess?.isPlausible != false && usage?.isPlausible != false
        && [failures, refusals, redirects, abandoned, detours].allSatisfy {
          $0?.isPlausible != false
        }
    }
  }
}
