import Failures
import Health
import Intake
import Findings

/// Finds what a service does since a change, and did not do in its good state.
struct Deviations {
  let service: String
  let good: GoodState
  let log: [TailLine]
  let history: WorkHistory
  /// The changes of the service itself.
  let changes: [Difference.Change]
  /// The first change in the stack, and its last change or start.
  let changed: Timestamp
  let settled: Timestamp
  let now: Timestamp

  /// The seconds after which a complaint has stopped, unless it went on for longer than that.
  private static let minSilence = 60.0
  /// An edit with one of these may be meant to end the lines of regular work.
  private static let quietingWords = ["log", "debug", "verbos", "quiet", "interval", "sleep"]

  var first: Difference.Deviation? { namedComplaint ?? answer ?? repeatedComplaint ?? silence }

  /// The lines since a time by their kind, the earliest kind first.
  private func kinds(since start: Timestamp) -> [[TailLine]] {
    let recent = log.filter { $0.time >= start }
    var groups = Dictionary(grouping: recent, by: \.kind)
    return recent.compactMap { groups.removeValue(forKey: $0.kind) }
  }

  private func newComplaints(since start: Timestamp) -> [[TailLine]] {
    let meanwhile = log.filter { $0.time > good.lastSeen && $0.time < changed }
    let known = Set(meanwhile.map(\.kind))
    return kinds(since: start).filter { same in
      let line = same[0]
      return line.isComplaint && !known.contains(line.kind) && !good.behaviour.hasLogged(line.kind)
    }
  }

  /// A request that was served, and has only been refused since.
  private var answer: Difference.Deviation? {
    let lines = kinds(since: settled).first { same in
      // Where some clients were always refused, a few refusals say nothing.
      let needed = good.behaviour.hasRefused(same[0].kind) ? 2 * HealthPolicy.minRepeats : 2
      let routes = Set(same.compactMap(\.route))
      return good.behaviour.hasServed(same[0].kind) && same.count(where: isNewRefusal) >= needed
        && routes.allSatisfy { route in history.hasOnlyFailed(route: route, since: settled) }
    }
    return departure(
      "answers \(lines?.last?.status ?? 0) to a request that it served before", lines)
  }

  /// A 404 for an id that was never served is the right answer to another request.
  private func isNewRefusal(_ line: TailLine) -> Bool {
    guard line.response == .notFound, let path = line.exactPath else {
      // A proxy answers so while its server starts; the health table judges these by their runs.
      return line.response?.isGatewayError != true
    }
    return good.behaviour.servedPaths.contains(path)
  }

  /// A complaint with a changed word counts even once: `unknown key "timout" (ignored)`.
  private var namedComplaint: Difference.Deviation? {
    guard let start = changes.map(\.effective).max() else { return nil }
    let words = Set(changes.flatMap(\.changedWords).filter { $0.contains(where: \.isLetter) })
    let lines = newComplaints(since: start).first { same in
      // A client also names its new server while it waits for it, and then works.
      !Difference.words(in: same[0].text).isDisjoint(with: words)
        && !good.behaviour.isShown(by: log, history, since: same[same.count - 1].time)
    }
    return departure("warns about a changed setting", lines)
  }

  private var repeatedComplaint: Difference.Deviation? {
    let lines = newComplaints(since: settled).first { same in
      let last = same[same.count - 1].time
      let later = log.filter { $0.time.seconds(since: last) > UsualActivity.startSeconds }
      let duration = last.seconds(since: same[0].time)
      // A quiet server logs nothing in the place of a complaint that has stopped.
      guard now.seconds(since: last) <= max(Self.minSilence, duration) else { return false }
      return same.count >= HealthPolicy.minRepeats && duration >= 5
        && last.seconds(since: settled) > UsualActivity.startSeconds
        && !good.behaviour.isShown(by: later, history, since: last)
    }
    return departure("keeps logging a warning that it did not log before", lines)
  }

  private var silence: Difference.Deviation? {
    let edited = changes.flatMap(\.shown.lines).map { $0.text.lowercased() }.joined()
    guard let period = good.behaviour.period, (0...60).contains(period),
      now.seconds(since: settled) > 2 * UsualActivity.startSeconds + 5 * period,
      !log.contains(where: { $0.time.seconds(since: settled) > UsualActivity.startSeconds }),
      !Self.quietingWords.contains(where: { edited.contains($0) })
    else { return nil }
    return Difference.Deviation(
      service: service,
      phrase: "no longer logs the work that it did every \(max(1, Int(period.rounded()))) s",
      line: Evidence(source: source, time: now), first: settled)
  }

  private var source: String { "logs/\(SupportBundle.fileName(service)).log" }

  private func departure(_ phrase: String, _ lines: [TailLine]?) -> Difference.Deviation? {
    guard let first = lines?.first, let last = lines?.last else { return nil }
    return Difference.Deviation(
      service: service, phrase: phrase,
      line: Evidence(source: source, time: last.time, text: last.text), first: first.time)
  }
}
