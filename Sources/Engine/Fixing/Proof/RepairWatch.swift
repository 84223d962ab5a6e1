import Basics
import Diagnosis
import Docker
import Findings
import Remedies

/// Re-runs the diagnosis until the repair passes or fails.
struct RepairWatch {
  private let remedy: Remedy
  private let proof: RepairProof
  private let since: Timestamp
  /// The services of the incident that the attempt does not start.
  private let clients: Set<String>
  /// The services that had another fault before the attempt.
  private let otherFaults: Set<String>
  /// The started services that have handled requests or expose a port.
  private let likelyServers: Set<String>
  private let timeout: Double
  private let startTimeout: Double
  private let isMigration: Bool
  private var progress: RepairProgress
  private var crashLoops: CrashLoops = CrashLoops()
  /// The seconds from the attempt to the first look, or to the last that saw a service starting.
  private var settledAfter: Double?

  /// What the last look that was answered has shown.
  private(set) var result: ProofResult?
  private(set) var summary: String = ""
  /// Whether the services have finished starting, so that the user can try them.
  private(set) var isReady: Bool = false
  /// Why the user should be asked now; nil while the log may still decide.
  private(set) var doubt: ProofResult.Doubt?
  /// A sentence about migrations that a service reports as unapplied, unless the attempt ran them.
  private(set) var pendingMigrations: String?
  /// Whether the user has said that it works.
  var isConfirmed: Bool = false

  /// The time that a server gets to open its port again, even if `--timeout` is shorter.
  static let slowStartSeconds: Double = 300
  /// A start that has logged a line within this time is still making progress.
  private static let startProgressSeconds = 60.0
  /// The time in which existing traffic may decide the result before the user is asked.
  private static let secondsBeforeQuestion = 3.0
  /// The time that a route which succeeded before gets to be requested again.
  private static let otherWorkSeconds = 20.0

  init(
    _ remedy: Remedy, _ proof: RepairProof, before: FixDiagnosis, since: Timestamp,
    timeout: Double, startTimeout: Double
  ) {
    self.remedy = remedy
    self.proof = proof
    self.since = since
    self.timeout = timeout
    self.startTimeout = startTimeout
    isMigration = before.isMigration(remedy)
    clients = before.members(ofIncident: remedy.incident ?? "").subtracting(remedy.started)
    otherFaults = before.troubled.subtracting(clients).subtracting(remedy.activated)
    likelyServers = remedy.started.filter { name in
      let hasRoutes = before.requests.contains { request in
        request.service == name && request.route.contains(" /")
      }
      return hasRoutes || before.container(of: name)?.exposedPorts.isEmpty == false
    }
    let mayStartSlowly = proof.earlier.hasServers && !remedy.effect.isWorkaround
    progress = RepairProgress(
      of: remedy.repairedCause, since: since, timeout: timeout,
      startTimeout: mayStartSlowly ? max(startTimeout, Self.slowStartSeconds) : startTimeout)
  }

  /// Takes the next look, nil for one that failed, and returns the outcome once it is known.
  mutating func observe(_ now: FixDiagnosis?, after seconds: Double) -> RepairProgress.Outcome? {
    summary = now?.headline ?? "Docker does not respond."
    if remedy.isFinal { return progress.observe(verified: now?.assessment, after: seconds) }
    guard let now else { return progress.observe(nil, after: seconds) }

    let opening = now.starting.union(
      likelyServers.intersection(now.running).filter { name in now.listens(name) == false })
    let looping = crashLoops.observe(
      remedy.started, in: now, opening: opening.union(proof.earlier.closedServers(in: now)))
    var starting = looping.isEmpty ? startingService(in: now) : nil
    let settled = starting == nil ? settledAfter ?? seconds : seconds
    let settledTime = Timestamp(nanoseconds: since.nanoseconds + Int64(settled * 1e9))
    let seen = proof.result(
      in: now, since: since, settled: settledTime, after: seconds, isConfirmed: isConfirmed)
    if seen.state == .untried, looping.isEmpty { starting = starting ?? unopenedServer(in: now) }
    settledAfter = starting == nil ? settled : seconds
    let hasCrashed = !looping.isEmpty || !now.crashed.isDisjoint(with: remedy.started)
    isReady = starting == nil && !hasCrashed
    // Clients fail while their server starts; a server that never opens its port again is lost.
    result = starting == nil || !proof.earlier.closedServers(in: now).isEmpty ? seen : nil

    let assessment = assessmentOfNewRun(now, seen)
    if let starting {
      let crashed = now.crashed.intersection(remedy.started).subtracting([starting]).min()
      summary =
        "\(starting) is still starting." + (crashed.map { " Meanwhile, \($0) has exited." } ?? "")
    } else if let name = looping.min(), assessment.verdict != .faulty {
      summary = "\(name) keeps crashing."
    } else if seen.state != .recovered, assessment.verdict != .faulty {
      summary = seen.sentences.joined(separator: " ")
    }
    let awaitsTraffic =
      seen.state != .harmed && seconds < min(settled + Self.otherWorkSeconds, timeout)
      && proof.earlier.awaitsTraffic(in: now, since: since)
    let mayAsk = isReady && !awaitsTraffic && seconds >= settled + Self.secondsBeforeQuestion
    doubt = mayAsk ? seen.doubt : nil
    let outcome = progress.observe(
      assessment, isStarting: starting != nil, hasCrashed: hasCrashed,
      showsWork: seen.state == .recovered, retry: awaitsTraffic ? nil : retry(now, seen),
      after: seconds)
    if let starting, seconds >= startTimeout, !hasCrashed {
      return judgeSlowStart(of: starting, in: now, after: seconds, otherwise: outcome)
    }
    pendingMigrations = isMigration ? nil : now.assessment.pendingMigrations?.explanation
    if outcome == .repaired, let error = remainingError(in: now) { result?.sentences.append(error) }
    return outcome == .repaired && awaitsTraffic ? nil : outcome
  }

  /// A slow start leaves the result open; only a server that worked before and now hangs is a failure.
  private mutating func judgeSlowStart(
    of name: String, in now: FixDiagnosis, after seconds: Double,
    otherwise outcome: RepairProgress.Outcome?
  ) -> RepairProgress.Outcome? {
    guard remedy.started.contains(name), !remedy.effect.isWorkaround,
      !remedy.started.contains(where: now.failsInPresentRun)
    else { return outcome }
    if let server = proof.earlier.closedServers(in: now).min() {
      guard outcome != nil else { return nil }
      let lastLine = now.lastRecords[server]?.seconds(since: since) ?? 0
      guard seconds - lastLine <= Self.startProgressSeconds else {
        summary =
          "\(server) did not finish starting within \(Int(seconds)) s. If it needs longer, raise --timeout."
        return outcome
      }
    }
    result = nil
    summary = "\(name) is still starting after \(Int(seconds)) s."
    return .notShownYet
  }

  /// A sentence on an error that the new run has logged although the fault is gone.
  private func remainingError(in now: FixDiagnosis) -> String? {
    remedy.started.sorted().firstResult { name in
      guard let start = now.startOfRun(of: name) else { return nil }
      let group = now.activities[name]?.errors.all.last { group in
        !group.key.isWarning && !group.isHarmless && group.last.time ?? start > start
      }
      return group.map { group in
        "Since the change, \(name) has also logged: \(group.error.text.shortened(to: 160))"
      }
    }
  }

  /// The assessment without the faults that rest only on lines from before the change.
  private func assessmentOfNewRun(_ now: FixDiagnosis, _ seen: ProofResult) -> Assessment {
    var assessment = now.assessment
    let hasPresentCause = assessment.causes.contains { cause in
      cause.group == .weaviate || cause.last ?? since > since
    }
    let areErrorsOld = now.troubled.allSatisfy { name in
      let start = remedy.started.contains(name) ? now.startOfRun(of: name) : nil
      return !otherFaults.contains(name) && now.hasOnlyOldErrors(name, before: start ?? since)
    }
    guard remedy.author != .rule || seen.hasProgress, [.recovered, .untried].contains(seen.state),
      !now.troubled.isEmpty, areErrorsOld, !hasPresentCause
    else { return assessment }
    assessment.judgement = Judgement(.recovered, assessment.summary)
    (assessment.doubts, assessment.causes) = ([], [])
    return assessment
  }

  /// The result that needs no further waiting, if there is one.
  private func retry(_ now: FixDiagnosis, _ seen: ProofResult) -> RepairProgress.Retry? {
    if seen.state == .recovered, seen.hasProgress {
      let hasOnlyOtherFaults =
        now.isBroken && !now.troubled.isEmpty && now.troubled.isSubset(of: otherFaults)
      return hasOnlyOtherFaults && remedy.author != .rule ? .failed : .succeeded
    }
    // Changed settings may take a while to reach all clients; changed code works at once or never.
    guard remedy.author != .rule else { return nil }
    let hasExited = now.crashed.intersection(remedy.started).contains { name in
      now.container(of: name)?.state.status == "exited"
    }
    return seen.isConclusive || hasExited ? .failed : nil
  }

  /// A server that was down before the attempt, and so far has neither a connection nor an error.
  private func unopenedServer(in now: FixDiagnosis) -> String? {
    likelyServers.intersection(now.running).sorted().first { name in
      now.listens(name) == false && now.check(of: name)?.peers?.isEmpty != false
        && !now.failsInPresentRun(name)
    }
  }

  /// A server that is still starting logs no error, and has not shown that it works.
  ///
  /// Nor has a client in the engine's back-off, which lasts up to a minute.
  private func startingService(in now: FixDiagnosis) -> String? {
    let delayed = now.awaitingRestart(since: since).intersection(clients)
    let servers = now.starting.union(proof.earlier.closedServers(in: now))
    return servers.intersection(remedy.started).union(delayed).min()
  }
}
