import Findings
import Health

/// The last of several runs in the log of a job, if it has finished without the error of an earlier one.
///
/// A job has no ready line and no requests, so only its end shows that it works.
struct CompletedRun {
  /// The last record before it.
  let endOfEarlierRun: Int
  /// Its last line.
  let end: Moment

  /// Nil unless the run ends with a line that no earlier one reached, and that line or its exit status says that it has finished.
  init?(_ activity: Activity, lastError: Int) {
    let crash = activity.ends.last(where: \.isCrash)?.record
    guard activity.requests == 0, !activity.hasReplicas, lastError > 0 || crash != nil,
      let last = activity.kinds.first(where: { kind in kind.end == activity.records }),
      !last.role.isTrouble, !WorkSign.idle.isIn(last.text), !WorkSign.preparation.isIn(last.text)
    else { return nil }
    guard let earlier = [crash, Self.endBeforeLastStart(in: activity)].compactMap(\.self).max(),
      lastError <= earlier, earlier < last.first.place.record
    else { return nil }
    let hasExitedWell = activity.ends.last.map { exit in
      exit.record == activity.records && exit.status == 0 && !exit.isRestarting
    }
    guard hasExitedWell == true || WorkSign.completion.isIn(last.text) else { return nil }
    endOfEarlierRun = earlier
    end = Moment(record: activity.records, time: activity.end)
  }

  /// A run begins where the first line repeats, unless that has an id: `Starting job 2` begins other work.
  ///
  /// A row of `=` or an empty line repeats within one run.
  private static func endBeforeLastStart(in activity: Activity) -> Int? {
    let opening = activity.kinds.first { kind in
      kind.first.place.record == 1 && kind.end > 1 && !kind.role.isTrouble
        && kind.text.contains(where: \.isLetter)
        && !kind.text.split(separator: " ").contains(where: mayBeID)
    }
    return opening.map { kind in kind.end - 1 }
  }

  /// A number with a dot is a version.
  private static func mayBeID(_ word: Substring) -> Bool {
    word.contains(where: \.isNumber) && !word.dropLast().contains(".")
  }
}
