import Basics
import Findings

/// The reason for a service's state, as a phrase that follows its name.
struct Reason {
  private(set) var why: ServiceStatus.Reason
  let since: Timestamp?

  init(_ text: String, isFaultTitle: Bool = false, since: Timestamp? = nil) {
    why = ServiceStatus.Reason(text, isFaultTitle: isFaultTitle)
    self.since = since
  }

  static func accepted(_ facts: ServiceFacts) -> Reason {
    Reason("has a fault that you chose to ignore")
  }

  static func startFailed(_ facts: ServiceFacts) -> Reason {
    // The engine wraps the reason: `runc create failed: unable to start container process: …`.
    var error = Substring(facts.startError ?? "")
    for wrapper in ["unable to start container process: ", "error during container init: "] {
      if let range = error.firstRange(of: wrapper) { error = error[range.upperBound...] }
    }
    if error.hasSuffix(": unknown") { error = error.dropLast(": unknown".count) }
    return Reason(
      "cannot be started: \(error)", since: facts.container?.finished ?? facts.container?.created)
  }

  static func crashLoop(_ facts: ServiceFacts) -> Reason {
    let crashes = facts.container?.crashes ?? []
    if let starts = facts.timeline.log.loopStarts, !facts.hasEvidenceOfCrash {
      return Reason("keeps starting again: \(starts) starts", since: firstCrash(facts))
    }
    let restarts = max(facts.restarts, crashes.count - 1)
    let status = crashes.last?.exitCode ?? facts.container?.exitCode
    // A restarted container reports exit status 0.
    let isKnown = !crashes.isEmpty || facts.container?.phase == .restarting
    let details =
      [restarts > 0 ? restarts.counting("restart") : nil, isKnown ? ending(status, facts) : nil]
      .compactMap { $0 }.joined(separator: ", ")
    let isFirst = restarts == 1 && facts.container?.phase == .running
    let verb =
      isKnown && status == 0
      ? "keeps exiting" : isFirst ? "has crashed and not recovered yet" : "keeps crashing"
    return Reason(details.isEmpty ? verb : "\(verb): \(details)", since: firstCrash(facts))
  }

  /// The engine keeps only its latest events, so the log may know earlier crashes of the loop.
  private static func firstCrash(_ facts: ServiceFacts) -> Timestamp? {
    let crashes = facts.container?.crashes ?? []
    let logged = facts.leadingSymptom?.first.time
    guard let recorded = crashes.first?.end else { return logged }
    let forgotten = facts.restarts - crashes.count
    guard forgotten > 0, let logged, logged >= facts.container?.created ?? logged else {
      return recorded
    }
    let isSameRestartLoop =
      recorded.seconds(since: logged) <= Double(forgotten) * HealthPolicy.maxRetryGap
    return isSameRestartLoop ? min(logged, recorded) : recorded
  }

  static func crashed(_ facts: ServiceFacts) -> Reason {
    let status = facts.container?.exitCode ?? facts.timeline.log.exitCode
    return Reason(
      "has crashed: \(ending(status, facts) ?? "no exit status")",
      since: facts.container?.finished ?? facts.timeline.log.end.time)
  }

  private static func ending(_ status: Int?, _ facts: ServiceFacts) -> String? {
    if facts.container?.wasOutOfMemory == true, status == 137 {
      return "killed at its memory limit"
    }
    if status == 0, facts.timeline.hasDiedOfError { return "exit status 0 after a fatal error" }
    return status.map { "exit status \($0)" }
  }

  static func completed(_ facts: ServiceFacts) -> Reason {
    Reason("has finished with exit status 0", since: facts.container?.finished)
  }

  static func stopped(_ facts: ServiceFacts) -> Reason {
    let text =
      switch facts.container?.phase {
      case .created: "was created and never started"
      case .paused: "is paused"
      case .removed: "was removed"
      default: facts.container?.wasStopped != false ? "was stopped" : "has exited with status 0"
      }
    // A paused container has only the end of an earlier run.
    return Reason(text, since: facts.container?.phase == .paused ? nil : facts.container?.finished)
  }

  static func exitedAlone(_ facts: ServiceFacts) -> Reason {
    Reason("has exited, and its log does not show why", since: facts.timeline.log.end.time)
  }

  static func neverServed(_ facts: ServiceFacts) -> Reason {
    let refusals = facts.timeline.activity.soleRefusals
    let count = refusals.map(\.count).reduce(0, +)
    let statuses = Set(refusals.map(\.status)).sorted().map(String.init).joined(separator: " or ")
    return Reason(
      "has logged no successful request: \(count.counting("request")) got \(statuses)",
      since: refusals.compactMap(\.first).min())
  }

  static func probe(_ facts: ServiceFacts) -> Reason {
    Reason("fails its health check", since: facts.container?.probeFailsSince)
  }

  static func flappingProbe(_ facts: ServiceFacts) -> Reason {
    let periods = facts.container?.unhealthyPeriods ?? []
    return Reason(
      "fails its health check repeatedly: it has turned unhealthy at least \(periods.count) times",
      since: periods.first?.lowerBound)
  }

  static func fault(_ facts: ServiceFacts) -> Reason {
    let fault = facts.timeline.faults.first
    return Reason(fault?.text ?? "", isFaultTitle: true, since: fault?.since)
  }

  static func symptom(_ facts: ServiceFacts) -> Reason {
    let requests = facts.symptoms(.current).first { $0.kind != .line }
    guard let symptom = requests ?? facts.leadingSymptom else { return Reason("logs errors") }
    if requests == nil, symptom.isMixedRefusals, facts.timeline.hasOnlyRefused {
      return neverServed(facts)
    }
    let what =
      switch symptom.level {
      case .note: "a possible problem"
      case .warning: "a warning"
      case .error, .fatal: "an error"
      }
    let count =
      (facts.timeline.activity.lines.isCut ? "at least " : "")
      + "\(symptom.group?.count ?? symptom.count)"
    let isLast = facts.timeline.log.end.record - symptom.last.record < HealthPolicy.lastRecords
    let text =
      switch symptom.kind {
      case .failedRequests:
        symptom.route?.phrase
          ?? "logs \(symptom.counting("failed " + facts.timeline.activity.unit.rawValue))"
      case .refusedRequests:
        symptom.route?.phrase
          ?? "logs \(symptom.counting(symptom.isAbandoned ? "unanswered request" : "rejected request"))"
      case .departure: symptom.text
      case .gaveUp: "has crashed, according to its log"
      case .line where symptom.count >= HealthPolicy.minRepeats:
        facts.hasStopped(symptom)
          ? "logged \(what) \(count) times"
          : "keeps logging \(what): \(count) times"
      case .line: isLast ? "logged \(what) at the end of its log" : "has logged \(what)"
      }
    var reason = Reason(text, since: symptom.first.time)
    reason.why.isAboutLine = symptom.kind == .line
    reason.why.failedWork = symptom.kind == .failedRequests ? symptom.count : nil
    return reason
  }

  static func otherError(_ facts: ServiceFacts) -> Reason {
    guard let error = facts.otherError else { return Reason("logs errors") }
    let work = facts.timeline.log.successes.isEmpty ? "runs" : "serves requests"
    let count = error.group?.count ?? error.count
    let text = error.text.hasSuffix(".") ? String(error.text.dropLast()) : error.text
    return Reason(
      "\(work), but logged an error\(count > 1 ? " \(count) times" : ""): \(text)",
      since: error.first.time)
  }

  static func outage(_ facts: ServiceFacts) -> Reason {
    let outage = facts.waitingWork
    return Reason(outage?.state(of: facts.timeline.name) ?? "", since: outage?.first)
  }

  /// The start of any service may have ended an error, so it says whose start that was.
  static func notRetried(_ facts: ServiceFacts) -> Reason {
    let waiting: [Symptom] = facts.symptoms(.awaitingRetry)
    let own: [SymptomFacts] = facts.symptomFacts.filter { waiting.contains($0.symptom) }
    var text = "restarted after its last error, and has not shown yet that it works again"
    if let other = facts.stack.lastStarted, other != facts.timeline.name,
      own.allSatisfy(\.precedesOnlyStartOfOther)
    {
      text = "has logged neither an error nor a success since \(other) started"
    }
    return Reason(text, since: waiting.compactMap(\.last.time).max())
  }

  static func starting(_ facts: ServiceFacts) -> Reason {
    Reason(
      "is still starting: it has not passed its health check yet", since: facts.container?.started)
  }

  static func opening(_ facts: ServiceFacts) -> Reason {
    let detail: String =
      if case .opening(let port?) = facts.runStart {
        "it does not listen on port \(port) yet"
      } else {
        "it does not accept connections yet"
      }
    return Reason("is still starting: \(detail)", since: facts.timeline.startOfRun)
  }

  static func awaitingServer(_ facts: ServiceFacts) -> Reason {
    Reason(
      "is still starting: it has not reached \(facts.awaitedServers.listed(max: 3)) yet",
      since: facts.timeline.startOfRun)
  }

  static func justStarted(_ facts: ServiceFacts) -> Reason {
    Reason("is still starting", since: facts.container?.started)
  }

  static func waiting(_ facts: ServiceFacts) -> Reason {
    guard let wait = facts.startWait else { return Reason("has not started") }
    let text =
      switch wait.progress {
      case .overdue: "has not started: it keeps waiting \(wait.object)"
      case .doubtful, .pending:
        "may not have started yet: its last log line says that it is waiting \(wait.object)"
      }
    return Reason(text, since: wait.first.time)
  }

  static func preparing(_ facts: ServiceFacts) -> Reason {
    Reason("is still starting: its log ends with migrations", since: facts.container?.started)
  }

  static func justRestarted(_ facts: ServiceFacts) -> Reason {
    let status = facts.container?.crashBeforeManualStart?.exitCode.map {
      ", after exit status \($0)"
    }
    return Reason("has only just restarted\(status ?? "")", since: facts.container?.started)
  }

  static func logUnread(_ facts: ServiceFacts) -> Reason {
    Reason("runs, but its log was not read, and no health check shows that it works")
  }

  static func recovered(_ facts: ServiceFacts) -> Reason {
    let trouble = facts.pastTrouble
    let past = trouble?.kind == .down ? trouble?.cause.text : nil
    return Reason("\(past ?? "was in an incident"), and works again", since: trouble?.until)
  }

  static func healthy(_ facts: ServiceFacts) -> Reason {
    let text =
      if facts.container?.probe == .passing {
        "passes its health check"
      } else if facts.timeline.isAPIReady || !facts.timeline.log.successes.isEmpty {
        "has had successful requests"
      } else if !facts.timeline.log.probes.isEmpty {
        "answers its health checks"
      } else {
        facts.container == nil ? "has logged that it is ready" : "runs"
      }
    return Reason(text, since: facts.container?.started ?? facts.timeline.log.ready?.time)
  }

  static func unknown(_ facts: ServiceFacts) -> Reason {
    Reason("shows no fault, but also no sign that it works")
  }
}
