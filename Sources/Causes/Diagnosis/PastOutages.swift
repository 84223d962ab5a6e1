import Basics
import Findings
import Health

/// Tells the past as a list of outages, each with the best explanation that its own period has.
///
/// A cause file knows only the first and the last of its lines, which may belong to different
/// outages, or merely echo one. So the outages give the periods, and the causes only the words.
struct PastOutages {
  let outages: [Outage]
  /// The accepted causes whose symptoms have ended.
  let causes: [FoundCause]
  let library: CauseLibrary

  /// The seconds by which the lines of a fault may lie outside of its failed requests.
  private static let margin = 15.0
  private static let crashID = "container/crashes"

  /// The past faults, the latest first: the outages, and the episodes that belong to none.
  func joined(with episodes: [RecoveredEpisode]) -> [RecoveredEpisode] {
    // Error lines are a poor measure of a fault that a cause file knows for a longer time.
    let told = outages.filter { outage in
      outage.countsRequests
        || !episodes.contains { Self.meets($0, outage) && isOwnReason($0) && !isCovered($0) }
    }
    let past = told.filter { $0.status == .over }.reversed().map { episode(of: $0, episodes) }
    let others = episodes.filter { episode in
      let isEcho = !isOwnReason(episode) && told.contains { Self.meets(episode, $0) }
      return !isEcho
        && !past.contains {
          $0.id == episode.id && $0.outage.map { Self.meets(episode, $0) } == true
        }
    }
    guard !past.isEmpty else { return others }
    return (past + others).sorted { $0.last?.nanoseconds ?? .max > $1.last?.nanoseconds ?? .max }
  }

  /// Without times, only the service links an episode to an outage.
  private static func meets(_ episode: RecoveredEpisode, _ outage: Outage) -> Bool {
    guard outage.first != nil else { return episode.root == outage.front }
    return outage.overlaps(episode.first, episode.last, within: margin)
  }

  /// Whether both ends of an episode lie in outages.
  private func isCovered(_ episode: RecoveredEpisode) -> Bool {
    [episode.first, episode.last].allSatisfy { time in
      outages.contains { $0.overlaps(time, nil, within: Self.margin) }
    }
  }

  /// Whether an episode says more than that there were errors, or that a peer did not respond.
  private func isOwnReason(_ episode: RecoveredEpisode) -> Bool {
    guard let cause = causes.first(where: { $0.id == episode.id }) else {
      return episode.id == Self.crashID
    }
    return cause.failureClass?.isAboutPeer != true && !cause.isAboutStop
  }

  private func episode(of outage: Outage, _ episodes: [RecoveredEpisode]) -> RecoveredEpisode {
    let during = episodes.filter { Self.meets($0, outage) }
    let lineClass = outage.line?.failureClass
    let reason = during.filter(isOwnReason).first { episode in
      let ownClass = causes.first { $0.id == episode.id }?.failureClass
      return lineClass != nil && lineClass == ownClass
        || episode.root == outage.root && (lineClass == nil || episode.id == Self.crashID)
    }
    // An echo is the best that is known where nothing behind the front is.
    let isBehindKnown =
      outage.countsRequests
      && (outage.line?.service != outage.front || outage.basis == .restarted
        || outage.root != outage.front)
    let echo = during.first { !isOwnReason($0) && $0.id != FailureID.unexplained && isCovered($0) }
    let known = reason ?? (isBehindKnown || lineClass?.isAboutPeer == false ? nil : echo)
    var (id, explanation) = known.map { ($0.id, $0.explanation) } ?? words(for: outage)
    // The front only says that it waited, so its product is no headline.
    if outage.countsRequests, reason == nil, outage.basis == .unknown,
      lineClass?.isAboutPeer == true
    {
      explanation = "A service behind \(outage.front) did not respond"
    }
    return RecoveredEpisode(
      id: id, explanation: explanation, first: outage.first, last: outage.last,
      evidence: during.flatMap(\.evidence).distinct(), root: outage.root, outage: outage)
  }

  /// The id and the explanation of an outage that no cause file describes.
  private func words(for outage: Outage) -> (id: String, explanation: String) {
    let root = outage.root
    let isRestarted = outage.restarted.contains(root)
    // What a server logs while it is stopped is no reason for that.
    let isOwnError = !isRestarted || outage.basis == .logged || outage.line?.service != root
    if let known = outage.line?.failureClass, !known.isAboutPeer || outage.basis == .logged,
      isOwnError,
      let title = library.cause(FailureID.of(known))?.title
    {
      return (FailureID.of(known), title)
    }
    guard outage.countsRequests else {
      let errors = "\(outage.front) logged an error \(outage.failures.count) times"
      let isOfPeer = root != outage.front && outage.basis != .unknown
      return (FailureID.unexplained, isOfPeer ? "\(errors), probably because of \(root)" : errors)
    }
    let explanation =
      switch outage.basis {
      case .ended:
        "\(root) ended when the failures began" + (isRestarted ? ", and was started again" : "")
      case .named where isRestarted: "\(root) could not be reached until it was started again"
      case .named where outage.line?.failureClass?.isAboutPeer == true: "\(root) did not respond"
      case .named: "\(root) is named in the errors of its clients"
      case .logged: "\(root) began to log an error when the \(outage.unit)s began to fail"
      case .restarted:
        "\(Phrase.list(outage.restarted, max: 3)) \(outage.restarted.count == 1 ? "was" : "were") "
          + "restarted, and the failures ended"
      case .failedRequests: "\(root) failed the \(outage.unit)s, and logged no reason"
      case .unknown:
        "\(outage.unit == .job ? "Jobs" : "Requests") failed, and the logs do not show why"
      }
    return ("http/requests-failing", explanation)
  }
}

extension [Incident] {
  /// The incidents with the present outages that belong to them, whose start they take.
  func sized(by outages: [Outage]) -> [Incident] {
    var incidents = self
    for outage in outages where outage.status == .ongoing {
      let members = incidents.map { [$0.root] + $0.affected }
      guard
        let index = members.firstIndex(where: { $0.contains(outage.front) })
          ?? members.firstIndex(where: { $0.contains(outage.root) })
      else { continue }
      incidents[index].outage = outage
      incidents[index].since = outage.first ?? incidents[index].since
    }
    return incidents
  }
}
