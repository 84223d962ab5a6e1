import Findings
import Incidents

@testable import Health

/// A small timeline, written as its log.
///
/// Times are seconds after the container's start.
struct MadeTimeline: Sendable {
  enum Entry: Sendable {
    case ready, success, probe
    case line(String)
    /// A line that is a symptom, and that the activity counts too.
    case counted(String, Symptom.Level)
    case request(status: Int, route: String = "GET /orders")
    case bad(Symptom)
  }

  private var timeline: ServiceTimeline
  private var entries: [(second: Double, entry: Entry)] = []
  private var hasTimes = true

  static func time(_ second: Double) -> Timestamp {
    Timestamp(nanoseconds: 1_767_261_600_000_000_000 + Int64(second * 1e9))
  }

  /// A service whose container runs.
  static func running(_ name: String = "api", since start: Double = 0) -> MadeTimeline {
    container(name, .running) { $0.started = time(start) }
  }

  static func container(
    _ name: String = "api", _ phase: ContainerTimeline.Phase,
    _ change: (inout ContainerTimeline) -> Void = { _ in }
  ) -> MadeTimeline {
    var container = ContainerTimeline(phase)
    (container.created, container.started) = (time(0), time(0))
    change(&container)
    return logAlone(name).with { $0.container = container }
  }

  static func logAlone(_ name: String = "api") -> MadeTimeline {
    MadeTimeline(timeline: ServiceTimeline(name))
  }

  func with(_ change: (inout ServiceTimeline) -> Void) -> MadeTimeline {
    var made = self
    change(&made.timeline)
    return made
  }

  func needs(_ names: String...) -> MadeTimeline { with { $0.dependencies = Set(names) } }

  /// Makes it the front of a period of failed requests, on a route that had succeeded.
  func fails(_ span: ClosedRange<Double>, _ status: Outage.Status) -> MadeTimeline {
    let failing = logs(.request(status: 200), every: 1, span.lowerBound - 20...span.lowerBound - 1)
      .logs(.requests(.failedRequests), every: 1, span).logs(.request(status: 500), every: 1, span)
    let later = span.upperBound + 1...span.upperBound + 20
    guard status == .over else { return failing }
    return failing.logs(.request(status: 200), every: 1, later).logs(.success, every: 1, later)
  }

  /// Adds a route that fails once and then succeeds.
  func recovers(fromFailureAt second: Double) -> MadeTimeline {
    with { timeline in
      for (delay, status) in [500, 200].enumerated() {
        let place = Occurrence(record: 1, line: 1, time: Self.time(second + Double(delay)))
        timeline.activity.addRequest(
          status: status, hash: 1, segments: 1, at: place, route: { "GET /orders" },
          sample: { Evidence(source: "") })
      }
    }
  }

  /// Adds an exception of application code.
  func raises(at seconds: [Double]) -> MadeTimeline {
    let key = ErrorGroup.Key(hash: 1, isWarning: false)
    let error = LoggedError(message: "TypeError", frame: StackFrame(path: "/app/jobs.py", line: 3))
    return logs(.bad(error.message), at: seconds).with { timeline in
      for second in seconds {
        timeline.activity.addError(key, at: Occurrence(record: 1, line: 1, time: Self.time(second)))
        {
          ErrorGroup(key, error, sample: Evidence(source: ""))
        }
      }
    }
  }

  var withoutTimes: MadeTimeline {
    var made = self
    made.hasTimes = false
    return made
  }

  func logs(_ entry: Entry, at seconds: some Sequence<Double>) -> MadeTimeline {
    var made = self
    made.entries += seconds.map { ($0, entry) }
    return made
  }

  func logs(_ entry: Entry, every gap: Double, _ span: ClosedRange<Double>) -> MadeTimeline {
    logs(entry, at: stride(from: span.lowerBound, through: span.upperBound, by: gap))
  }

  var made: ServiceTimeline {
    var result = timeline
    for (second, entry) in entries.sorted(by: { $0.second < $1.second }) {
      let moment = Moment(
        record: result.log.end.record + 1, time: hasTimes ? Self.time(second) : nil)
      result.log.start = result.log.start ?? moment.time
      if case .probe = entry { result.log.end.time = moment.time } else { result.log.end = moment }
      let place = Occurrence(record: moment.record, line: moment.record, time: moment.time)
      switch entry {
      case .line(let text): result.addLine(text, at: place)
      case .counted(let text, let level):
        if level < .error {
          result.addLine(text, at: place)
        } else {
          result.addError(text, at: place)
        }
        result.add(Symptom(level, text, first: moment), at: moment)
      case .request(let status, let route):
        result.activity.addRequest(
          status: status, hash: route == "GET /orders" ? 1 : 2, segments: 1, at: place,
          route: { route },
          sample: { Evidence(source: "") })
      case .probe: result.log.probes.append(moment)
      case .ready:
        result.log.firstReady = result.log.firstReady ?? moment
        (result.log.ready, result.log.starts) = (moment, result.log.starts + 1)
      case .success: result.log.successes.append(moment)
      case .bad(let symptom): result.add(symptom, at: moment)
      }
    }
    for (index, symptom) in result.symptoms.enumerated() where symptom.group == nil {
      result.symptoms[index].group = result.activity.errors.all.first {
        $0.error.message == symptom.text
      }
    }
    return result
  }

  static func health(_ services: [MadeTimeline], at now: Double) -> StackHealth {
    let timelines = services.map(\.made)
    let logs = WholeLogs(timelines.map(\.withKinds), end: time(now)) { kind, _, name in
      timelines.first { $0.name == name }?.symptoms.first { symptom in symptom.text == kind.text }
    } isIgnored: { _, _ in
      false
    }
    return StackHealth(of: timelines, now: time(now), logs: logs)
  }
}

extension ServiceTimeline {
  /// The timeline with a kind of line for each of its bad lines, which a period may find new.
  fileprivate var withKinds: ServiceTimeline {
    var result = self
    for (hash, symptom) in symptoms.enumerated() where symptom.kind == .line {
      for moment in symptom.recent {
        let place = Occurrence(record: moment.record, line: moment.record, time: moment.time)
        result.activity.lines.add(.failure, .error, hash: UInt64(hash), at: place) { sample, _ in
          (sample.excerpt, sample.place) = (Excerpt(message: symptom.text), place)
        }
      }
    }
    return result
  }

  fileprivate mutating func addLine(_ text: String, at place: Occurrence) {
    activity.lines.add(.other, .ordinary, hash: UInt64(text.count), at: place) { sample, _ in
      (sample.excerpt, sample.place) = (Excerpt(message: text), place)
    }
  }

  fileprivate mutating func addError(_ text: String, at place: Occurrence) {
    let key = ErrorGroup.Key(hash: UInt64(text.count), isWarning: false)
    activity.addError(key, at: place) {
      ErrorGroup(key, LoggedError(message: text), sample: Evidence(source: ""))
    }
  }

  fileprivate mutating func add(_ symptom: Symptom, at moment: Moment) {
    if let known = symptoms.firstIndex(where: { $0.text == symptom.text }) {
      symptoms[known].count += 1
      symptoms[known].last = moment
      symptoms[known].recent.append(moment)
    } else {
      var symptom = symptom
      (symptom.first, symptom.last, symptom.recent) = (moment, moment, [moment])
      symptoms.append(symptom)
    }
  }
}

extension MadeTimeline.Entry {
  static let work = line("sold a ticket")
  static let stopRequest = line("received SIGTERM")
  static let error = bad("the ledger is behind")
  static let badGateway = bad("502") { ($0.kind, $0.isGatewayError) = (.failedRequests, true) }
  static let fatal = bad("the ledger is gone", .fatal)

  static func bad(
    _ text: String, _ level: Symptom.Level = .error, _ failureClass: FailureClass? = nil,
    _ change: (inout Symptom) -> Void = { _ in }
  ) -> Self {
    var symptom = Symptom(level, text, first: Moment(record: 0))
    symptom.failureClass = failureClass
    symptom.persistence = failureClass?.persistence ?? .attempt
    change(&symptom)
    return .bad(symptom)
  }

  static func refused(by peers: String...) -> Self {
    bad("connection refused", .error, .connectionRefused) { $0.peers = peers }
  }

  static func requests(_ kind: Symptom.Kind) -> Self { bad("GET /orders") { $0.kind = kind } }
}
