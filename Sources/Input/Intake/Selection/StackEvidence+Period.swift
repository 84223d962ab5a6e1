import Docker
package import Findings

extension StackEvidence {
  /// The seconds by which the end of a period may precede the present, and still mean the present.
  private static let slack = 5.0

  /// Drops the history that a filter leaves out; `--grep` asks about lines alone.
  package mutating func selectHistory(by chosen: ChosenLogs) {
    isHistorySelected = chosen.selection.hasTimes
    history.select(since: chosen.since, until: chosen.until) { service in
      chosen.selection.words.isEmpty && chosen.isWanted(service)
    }
  }

  /// Drops what describes the stack after a time, so that a report on a period has nothing from later.
  ///
  /// Checks and the state of the containers are of the present. They stay, with the files, only if
  /// nothing was started, ended or saved since.
  package mutating func dropWhatFollows(_ end: Timestamp) {
    func isLater(_ time: Timestamp?) -> Bool {
      time.map { $0.seconds(since: end) > Self.slack } ?? false
    }
    guard isLater(now ?? engine.now) else { return }
    let runs = engine.inspections.values.flatMap {
      [$0.created, $0.state.started, $0.state.finished]
    }
    let saves = (workspace?.services ?? [:]).values.flatMap(\.files).map(\.saved)
    let changes = (workspace?.difference?.changes ?? []).map(\.effective)
    now = end
    workspace = nil
    engine.checks = .init()
    engine.events.values.removeAll { isLater($0.time) }
    guard runs.contains(where: isLater) || (saves + changes).contains(where: isLater) else {
      return
    }
    engine = EngineRecords()
    project = nil
    writtenProject = nil
    described = nil
  }
}
