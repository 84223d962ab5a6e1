/// What all forms of a report say about a period.
extension Outage {
  /// The id of an outage without a known cause.
  package var id: String { kind == .failed ? "http/requests-failing" : "work/" + kind.rawValue }

  /// `19 of 102 requests failed in the log of proxy, all of them GET /price`.
  package var size: String {
    let work = Phrase.count(failures.count, unit.rawValue)
    switch measure {
    case .errorLines: return "\(front) logged \(Phrase.count(failures.count, "error"))"
    case .abandoned: return "\(work) to \(front) got no answer before their clients gave up"
    case .skipped: return "\(front) skipped \(Phrase.count(failures.count, "run"))"
    case .gap:
      let times = Phrase.list(gaps.map(Phrase.elapsed), max: 3)
      return "\(front == root ? replica ?? front : front) finished no \(unit) for \(times)"
    case .work where kind == .slow: return "\(work) were slow in the log of \(front)"
    case .work:
      let share = requests.map { all in
        "\(Phrase.number(failures.count)) of \(Phrase.count(all, unit.rawValue))"
      }
      return "\(isCut ? "At least " + work : share ?? work) failed in the log of \(front)"
        + (route.map { ", all of them \($0)" } ?? "")
    }
  }

  /// Sentences on the part of the root that it concerns.
  package var parts: [String] {
    let names = Phrase.list(collections, max: 3)
    return [
      replica.map { "Of the replicas of \(root), only \($0) shows it" },
      collections.isEmpty
        ? nil
        : "\(root) logs slow queries of the collection\(collections.count > 1 ? "s" : "") \(names)",
    ].compactMap { $0 }
  }

  /// What a service does in it, as a phrase that follows its name.
  package func state(of service: String) -> String {
    let (be, isOpen) = status == .ongoing ? ("is", true) : ("was", false)
    let isRestarted = !isOpen && restarted.contains(service)
    switch (kind, service == root ? basis : .unknown) {
    case (.down, _):
      return isOpen
        ? "is down: it was stopped amid its work" : "was down until it was started again"
    case (.slow, _):
      let own = slowWork.first { $0.service == service }
      return "\(be) slow" + (isOpen ? own.map { ": " + $0.comparison("takes") } ?? "" : "")
    case (.stalled, _) where service != front: return "\(be) holding up the \(unit)s of \(front)"
    case (.stalled, _) where measure == .skipped: return "\(be) stalled: each run \(be) skipped"
    case (.stalled, _): return "\(be) stalled with unfinished \(unit)s"
    case (_, .ended) where isRestarted: return "was down until it was started again"
    case (_, .ended): return "went down when the failures began"
    case (_, .named) where isRestarted: return "could not be reached until it was started again"
    case (_, .named) where line?.failureClass?.isAboutPeer == true: return "did not respond"
    case (_, .named): return "is named in the errors of its clients"
    case (_, .logged): return "began to log an error when the \(unit)s began to fail"
    case (_, .restarted): return "was restarted, and the failures ended"
    case (_, .failedRequests): return "failed the \(unit)s, and logged no reason"
    case (_, .waited), (_, .unknown): return "\(isOpen ? "does" : "did") not answer in time"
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
