import Findings
import Health

/// The last records of the run that is to be explained.
struct RunEnd {
  /// The number of the last of them.
  private let record: Int
  /// When the engine saw the run crash; nil where the end of the log is the end of the run.
  private let crash: Timestamp?

  /// The number of records that count as the end of a run.
  private static let lastRecords = 3

  /// A crashed run ends with its last suspicious record, whatever the next run has written since.
  init(records: Int, suspects: [CandidateLine], crash: Timestamp?) {
    let last = crash.flatMap { crash in
      suspects.flatMap(\.recent).filter { moment in
        moment.time.map { (0...HealthPolicy.shutdownPeriod).contains(crash.seconds(since: $0)) }
          ?? false
      }.map(\.record).max()
    }
    (record, self.crash) = (last ?? records, last == nil ? nil : crash)
  }

  var isCrash: Bool { crash != nil }

  /// Whether a kind of line is among the last records.
  func contains(_ line: CandidateLine) -> Bool { distance(of: line) < Self.lastRecords }

  private func distance(of line: CandidateLine) -> Int {
    guard let crash, line.last > record else { return record - line.last }
    if line.lastTime.map({ $0 <= crash }) == true { return 0 }
    return line.recent.last { $0.record <= record }.map { record - $0.record } ?? .max
  }
}
