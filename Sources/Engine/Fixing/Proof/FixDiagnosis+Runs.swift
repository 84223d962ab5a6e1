import Diagnosis
import Docker
import Findings
import Intake

/// A restarted container keeps its log, so its earlier errors have to be told from new ones.
extension FixDiagnosis {
  /// The engine records a start when the program has already written for up to so many seconds.
  private static let startLag: Int64 = 2

  /// The time after which the lines of a service belong to its present run.
  func startOfRun(of service: String) -> Timestamp? {
    guard let state = container(of: service)?.state, let started = state.started else { return nil }
    let earliest = started.adding(seconds: -Self.startLag)
    guard let finished = state.finished, finished < started else { return earliest }
    return max(earliest, finished)
  }

  /// When the mounted files were saved that a service has loaded since, by a restart or a reload.
  ///
  /// A rebuilt service needs none, since its new container has a new log.
  func timesOfLoadedEdits(of service: String) -> [Timestamp] {
    let readyLines = activities[service]?.lines.kinds(of: [.ready, .start]) ?? []
    let starts =
      readyLines.map(\.bursts.kept.last?.last.time) + [container(of: service)?.state.started]
    let lastStart = starts.compactMap(\.self).max()
    let loaded = savedFiles[service, default: []].filter { file in
      let isReadPerRequest = file.path.hasSuffix(".php")
      return file.role == .mounted
        && (isReadPerRequest || lastStart.map { time in time >= file.saved } == true)
    }
    return loaded.map(\.saved)
  }

  /// Whether a service counts as failing for more than the errors of an earlier run.
  func failsInPresentRun(_ service: String) -> Bool {
    guard status(of: service)?.state == .failing else { return false }
    guard let start = startOfRun(of: service) else { return true }
    // A slow start also fails a health check that has no start period.
    let isOnlyLate =
      container(of: service)?.state.health?.status == "unhealthy" && listens(service) == false
      && activities[service]?.lastTrouble ?? start <= start
    return !isOnlyLate && !hasOnlyOldErrors(service, before: start)
  }

  /// Whether a service runs, and nothing speaks against it but errors from before a time.
  func hasOnlyOldErrors(_ service: String, before time: Timestamp) -> Bool {
    guard let status = status(of: service), running.contains(service),
      [nil, .onlyOtherWork, .guessedLink].contains(status.basis) || isBlamedForException(status),
      [nil, "healthy", "starting"].contains(container(of: service)?.state.health?.status),
      let lastError = activities[service]?.lastTrouble
    else { return false }
    return lastError <= time
  }

  /// Whether a cause makes a service fail, and rests on an exception rather than its present state.
  private func isBlamedForException(_ status: ServiceStatus) -> Bool {
    let errors = activities[status.name]?.errors.all ?? []
    let isOfState = assessment.causes.contains { cause in
      cause.mismatch != nil || cause.isComposeState || cause.group == .weaviate
    }
    return status.basis == .causeProven && !isOfState
      && errors.contains { group in group.error.frame != nil }
  }

  func hasFailedUnloggedRequest(_ service: String, after time: Timestamp) -> Bool {
    let exceptions = activities[service]?.exceptions(after: time) ?? []
    return exceptions.contains { group in group.error.requestPath != nil }
  }
}

extension ContainerInspection {
  /// Whether its exit status is that of Ctrl-C or `docker stop`.
  var endedByStop: Bool {
    state.status == "exited" && !state.wasOutOfMemory
      && [0, 130, 137, 143].contains(state.exitCode)
  }
}
