import Findings
import JSON
import Weaviate

/// The nodes that were away while others ran, as far as the engine and the logs show.
struct NodeOutages {
  /// The time for which a container did not run, when it last stopped.
  private struct Gap {
    /// Nil for a container that has never stopped.
    var start: Timestamp?
    /// Nil while it is stopped.
    var end: Timestamp?
    var creation: Timestamp?

    init(_ container: JSONValue?) {
      // The engine gives the year 1 to what has never happened.
      func time(_ value: JSONValue?) -> Timestamp? {
        value?.string.flatMap { $0.hasPrefix("0001") ? nil : Timestamp(rfc3339: $0) }
      }
      let state: JSONValue? = container?["State"]
      (start, creation) = (time(state?["FinishedAt"]), time(container?["Created"]))
      end = state?["Running"]?.bool == true ? time(state?["StartedAt"]) : nil
    }

    /// Whether this container was down for all of another's gap.
    func covers(_ other: Gap) -> Bool {
      guard let start, let otherStart = other.start, end ?? otherStart >= otherStart,
        start <= other.end ?? start
      else { return false }
      return !start.isWellAfter(otherStart)
        && (end == nil || other.end.map { !$0.isWellAfter(end) } == true)
    }
  }

  /// By service, when it was away.
  var away: [String: String] = [:]
  /// The other services; none unless some were away.
  var stayedUp: [String] { away.isEmpty ? [] : services.filter { away[$0] == nil } }
  var phrases: [String] { away.sorted(by: <).map { "\($0.key) \($0.value)" } }
  private let services: [String]

  /// Takes the container of each service; the engine knows only its last stop.
  init(containers: [String: JSONValue?]) {
    services = containers.keys.sorted()
    let gaps: [String: Gap] = containers.mapValues(Gap.init)
    let first: Timestamp? = gaps.values.compactMap(\.creation).min()
    let late: Int = gaps.values.count { $0.creation?.isWellAfter(first) == true }
    for (service, gap) in gaps {
      let others: [Gap] = gaps.filter { $0.key != service }.map(\.value)
      // A later stop of another node hides whether it took part in this one.
      let isJoint: Bool =
        others.contains { $0.covers(gap) }
        && others.allSatisfy { $0.covers(gap) || $0.start?.isWellAfter(gap.end) == true }
      if gap.start != nil, !isJoint, let period = Phrase.period(gap.start, gap.end) {
        away[service] = "was down \(gap.end == nil ? "since " : "")\(period)"
      } else if gap.creation?.isWellAfter(first) == true || late * 2 > gaps.count {
        // If most containers are new, the oldest may only be the first of a rolling update.
        away[service] = "got a new container at \(Phrase.period(gap.creation, nil) ?? "some time")"
      }
    }
  }
}

extension Timestamp {
  /// Nodes that are told to stop or start together do so within half a minute.
  func isWellAfter(_ other: Timestamp?) -> Bool { other.map { seconds(since: $0) > 30 } ?? false }
}

extension ClusterRepair {
  /// What the engine shows, what a start has noted before it replaced the containers, and the logs.
  func outages() throws -> NodeOutages {
    let containers: [(String, JSONValue?)] = try nodes.map { ($0.service, try inspection(of: $0)) }
    var outages = NodeOutages(containers: Dictionary(containers) { first, _ in first })
    outages.away.merge(try journal().outages) { $1 }
    let failures: [[String]] = nodes.map { node in
      ((try? logs(of: [node], "--tail", "20000")) ?? []).filter {
        $0.contains(" as failed, suspect")
      }
    }
    for node in nodes where outages.away[node.service] == nil {
      guard let name = node.name else { continue }
      // A node that is cut off blames all others, so one witness is not enough.
      let lines: [String] = failures.compactMap { $0.last { $0.contains("Marking \(name) as") } }
      guard lines.count * 2 >= nodes.count else { continue }
      let time: String? = JSONValue(lines[0].drop { $0 != "{" }.utf8)?["time"]?.string
      let moment: String? = Phrase.period(time.flatMap { Timestamp(rfc3339: $0) }, nil)
      outages.away[node.service] = "could not be reached" + (moment.map { " at \($0)" } ?? "")
    }
    return outages
  }
}
