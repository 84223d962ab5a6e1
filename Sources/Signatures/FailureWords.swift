import Failures

/// What stands in a line that may say that something went wrong, or that a program serves: a loud level, or
/// one of the marks by which `Failures` knows such a line.
///
/// Lines of a long log without any of them, and without the literal of a signature or wording, are counted
/// and never read. So a level that is missing here hides a failure.
enum FailureWords {
  static let all = (levels + KeywordFilter.failure + KeywordFilter.ready + KeywordFilter.start).map
  {
    Array($0.utf8)
  }

  private static let levels = [
    "warn", "severe", "critical", "[crit", "emerg", "alert",
    // Levels that are a number, and the field in which Go's programs put an error.
    "level\":40", "level\":50", "level\":60", "err=", "err\":", "err\\\":",
  ]
}
