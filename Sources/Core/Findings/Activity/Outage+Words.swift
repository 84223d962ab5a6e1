/// What all forms of a report say about a period.
extension Outage {
  /// The id of an outage without a known cause.
  package var id: String { kind == .failed ? "http/requests-failing" : "work/" + kind.rawValue }

  /// `19 of 102 requests failed in the log of proxy, all of them GET /price`.
  fileprivate func size(inReplica replica: String?) -> String {
    let work = Phrase.count(failures.count, unit.rawValue)
    switch measure {
    case .errorLines: return "\(front) logged \(Phrase.count(failures.count, "error"))"
    case .abandoned: return "\(work) to \(front) got no answer before their clients gave up"
    case .skipped: return "\(front) skipped \(Phrase.count(failures.count, "run"))"
    case .gap:
      let times = Phrase.list(gaps.map(Phrase.elapsed), max: 3)
      return "\(replica ?? front) finished no \(unit) for \(times)"
    case .work where kind == .slow: return "\(work) were slow, as logged by \(front)"
    case .work:
      let share = requests.map { all in
        "\(Phrase.number(failures.count)) of \(Phrase.count(all, unit.rawValue))"
      }
      return
        "\(isCut || isEndLost ? "At least " + work : share ?? work) failed, as logged by \(front)"
        + (route.map { ", all of them \($0)" } ?? "")
    }
  }

  fileprivate var recurrence: String? {
    episodes > 1 ? "The fault occurred \(episodes) times in this period" : nil
  }

  /// The error of a root, as a phrase that follows its name; the error may be its client's.
  fileprivate func newLine(of root: String) -> String {
    let author = line?.service ?? root
    let verb = status == .ongoing ? "fails" : "failed"
    let error = errorForHeadline.map { text in ": " + text } ?? ""
    guard author == root else { return "logged a new message when \(author) began to fail\(error)" }
    return verb + error
  }

  /// The whole line; it is shortened only after redaction, so that no cut splits a secret.
  private var errorForHeadline: String? { line?.evidence.text }

  /// What was seen of its root, as a phrase that follows the name.
  fileprivate var signOfRoot: String? {
    let isOpen = status == .ongoing
    switch rootSign {
    case nil: return nil
    case .exited(let status):
      guard !isOpen || kind != .down else { return nil }
      return "\(isOpen ? "is" : "was") not running: it exited with status \(status)"
    case .paused: return isOpen ? "is paused" : "was paused"
    case .cutOff:
      return "\(isOpen ? "is" : "was") probably cut off from the network: it got no requests, "
        + "and could not reach its own servers"
    case .silent: return "\(isOpen ? "does" : "did") not answer the requests of \(front)"
    case .changed: return "was started or reloaded just as the failures began"
    }
  }

  /// What a service does while work waits, as a phrase that follows its name.
  package func state(of service: String) -> String {
    let (be, isOpen) = status == .ongoing ? ("is", true) : ("was", false)
    switch kind {
    case .down:
      return isOpen
        ? "is down: it was stopped while it was handling \(unit)s" : "was not running"
    case .slow:
      let own = slowWork.first { $0.service == service }
      return "\(be) slow" + (isOpen ? own.map { ": " + $0.comparison("takes") } ?? "" : "")
    case .stalled where service != front: return "\(be) holding up the \(unit)s of \(front)"
    case .stalled where measure == .skipped: return "\(be) stalled: each run \(be) skipped"
    case .stalled: return "\(be) stalled with unfinished \(unit)s"
    case .failed where consistsOfRefusals:
      let served = route.map { "\($0), which it" } ?? "routes that it"
      let statuses = refusalStatuses.sorted().map(String.init).joined(separator: " or ")
      return "\(isOpen ? "answers" : "answered") \(statuses) to \(served) served before"
    case .failed: return "\(isOpen ? "does" : "did") not answer in time"
    }
  }
}

extension Incident {
  /// Sentences on its size, and on the part of the root that it concerns.
  package var extent: [String] {
    let names = Phrase.list(collections, max: 3)
    return [
      outage?.size(inReplica: outage?.front == root ? replica : nil),
      outage?.recurrence,
      replica.map { "Of the replicas of \(root), only \($0) is affected" },
      collections.isEmpty
        ? nil
        : "\(root) logs slow queries of the collection\(collections.count > 1 ? "s" : "") \(names)",
    ].compactMap { $0 }
  }

  /// What its period shows of the root, as a phrase that follows the name.
  package func stateOfRoot(in outage: Outage) -> String {
    if let seen = outage.signOfRoot { return seen }
    let isRestarted = outage.status != .ongoing && outage.restarted.contains(root)
    return switch kind == .failed ? basis : .waited {
    case .ended where isRestarted: "was not running"
    case .ended: "stopped running when the failures began"
    case .named where isRestarted: "was unreachable"
    case .named where outage.line?.failureClass?.isAboutPeer == true || !outage.countsRequests:
      "did not respond"
    case .named where outage.line?.service == root: outage.newLine(of: root)
    case .named:
      "is named in the errors of \(outage.line?.service ?? "its clients")"
        + (outage.line.map { line in ": " + line.evidence.text } ?? "")
    case .logged: outage.newLine(of: root)
    case .restarted where isRestarted: "probably failed, but the remaining logs do not show why"
    case .restarted: "has just restarted, and no \(outage.unit) has confirmed its recovery yet"
    case .failedRequests where outage.consistsOfRefusals: outage.state(of: root)
    case .failedRequests: "failed \(outage.unit)s without logging a reason"
    case .waited, .unknown: outage.state(of: root)
    }
  }
}

extension Outage.SlowWork {
  /// `POST /checkout took 18 s, usually 0.45 s`.
  package func comparison(_ verb: String) -> String {
    "\(route.isEmpty ? "the work" : route) \(verb) \(Phrase.elapsed(seconds)), "
      + "usually \(Phrase.elapsed(usual))"
  }
}
