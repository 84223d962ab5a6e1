import Findings

/// A task without a name, known by the error that it logs.
struct FailedTask {
  let message: String
  /// Whether the error is an exception of the program's own code.
  let isBug: Bool
  /// Its last series of errors in this log; nil if they are in the log of an earlier container.
  let errors: Burst?
  /// Whether the errors ended when some service was restarted, or the log has no times to tell.
  var mayEndAtRepair = false
  /// Whether its program does many unrelated things, as a server does.
  var isOneOfMany = false
  /// The messages around its exception, which may name it: `invoices failed`.
  var names: [String] = []
}

/// Decides whether a series of ordinary lines reports the successes of a failed task.
///
/// The comment above each row gives a case that it is for. Lines that fit no row are other work.
enum TaskTable {
  enum Evidence {
    case otherWork
    /// The lines are the task's own, so its rate of failure says how many are needed.
    case ownLines
    /// The lines may be the task's own, and have to repeat.
    case replacement
    /// The lines may be the successes of work that failed in part, and have to be many.
    case mixedResults
  }

  struct Facts {
    let task: FailedTask
    let lines: TaskLines.Series
    let isRestarted: Bool
    /// Whether the lines also came between the errors, in this container or in the one before.
    let ranBesideErrors: Bool
  }

  static let rows: [Row<Facts, Evidence>] = [
    // `connection pool usage 0 of 10` after `connection refused`.
    Row("gauge", .otherWork) { facts in
      facts.lines.isGauge && !WorkSign.gauge.isIn(facts.task.message)
    },
    // `invoices sent` after `invoices failed`, but not `invoices page loaded`.
    Row("own-result", .ownLines) { facts in
      facts.lines.reportsResult(of: [facts.task.message] + facts.task.names)
    },
    // A worker logs `receipt 7 sent to the customer` after `receipt 3: printer is offline`.
    Row("same-subject", .ownLines) { facts in
      guard !facts.task.isOneOfMany, facts.lines.reportsResult || !facts.task.isBug else {
        return false
      }
      return !facts.lines.subject.isDisjoint(with: TaskLines.subject(of: facts.task.message))
    },
    // A page raises an exception, and the server continues to log its queries.
    Row("other-lines-of-server", .otherWork) { facts in
      guard facts.task.isOneOfMany, let errors = facts.task.errors else { return false }
      let isSeries = errors.count >= HealthPolicy.minRepeats
      return !isSeries || !facts.lines.reportsResult || facts.ranBesideErrors
    },
    // `invoice done` between the timeouts, and only that since the pool was restarted.
    Row("results-since-repair", .mixedResults) { facts in
      facts.ranBesideErrors && facts.lines.reportsResult && facts.task.mayEndAtRepair
    },
    // `cache refreshed` before, between and after the errors.
    Row("ran-beside-errors", .otherWork, when: \.ranBesideErrors),
    // One error amid `tick 7`, `tick 8`.
    Row("after-stray-error", .replacement) { facts in
      facts.task.errors.map { errors in errors.count < HealthPolicy.minRepeats } ?? false
    },
    // `tick 7` each second, only errors for a minute, and then `tick 8`.
    Row("resumed", .replacement) { facts in facts.task.errors.map(facts.lines.paused) ?? false },
    // `uploaded dump-7.gz` after `the bucket does not exist`.
    Row("reports-result", .replacement, when: \.lines.reportsResult),
    // A worker logged only errors, and since its repair it logs `tick 1`, `tick 2`.
    Row("new-since-restart", .replacement, when: \.isRestarted),
  ]

  static func evidence(of facts: Facts) -> Evidence {
    rows.first { row in row.holds(facts) }?.result ?? .otherWork
  }
}
