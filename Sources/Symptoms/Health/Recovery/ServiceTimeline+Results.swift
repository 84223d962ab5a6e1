package import Findings

/// A worker may log its results as plain lines, which do not count as jobs.
extension ServiceTimeline {
  package var lastSuccessOrResult: Moment? {
    log.successes.last ?? WorkHistory(activity).lastWorkLine(after: 0)
  }

  /// Whether it logged a series of results before an error.
  package func loggedResults(before error: Occurrence) -> Bool {
    TaskLines(activity).series.contains { lines in
      lines.reportsResult && !lines.isGauge
        && lines.count(after: 0) - lines.count(after: error.record) >= HealthPolicy.minRepeats
    }
  }
}
