import Findings
import Intake
import ReportModel

extension TriageReport {
  /// Adds the errors and the counts over time of the logs that are gone.
  mutating func addDeletedLogs(_ deleted: DeletedLogs, since: Timestamp?) {
    let logs = deleted.parts.values.joined().sorted { left, right in
      (left.seen, left.id) > (right.seen, right.id)
    }
    for log in logs {
      for group in log.activity.errors.all where !group.key.isWarning {
        let bursts = group.bursts.kept.filter { burst in
          since.flatMap { start in burst.first.time?.seconds(since: start) } ?? 0 >= 0
        }
        errors.add(bursts, of: group, in: log)
      }
      guard let index = activity.rows.firstIndex(where: { row in row.service == log.service }),
        log.start >= since ?? log.start
      else { continue }
      let added = activity.rows[index].intervals.prepend(log.activity.intervals)
      if added.records > 0 { activity.rows[index].isPartlyRemembered = true }
    }
  }
}

extension ErrorList {
  fileprivate mutating func add(_ bursts: [Burst], of group: ErrorGroup, in log: KeptLog) {
    guard var extent = bursts.first else { return }
    for burst in bursts.dropFirst() { extent.add(burst) }
    let id = group.key.id
    if let index = entries.firstIndex(where: { entry in
      entry.service == log.service && entry.id == id
    }) {
      entries[index].extent.count += extent.count
      entries[index].extent.first.time = extent.first.time
      entries[index].remembered += bursts
      entries[index].instances += group.instances
      entries[index].isPartial = true
      return
    }
    var entry = Entry(log.service, group.error, sample: group.sample, extent: extent)
    entry.id = id
    entry.code = group.error.frame.map { frame in
      var code = CodeLocation(
        service: log.service, error: group.error.text, path: frame.path, line: frame.line)
      code.text = frame.text
      return code
    }
    entry.work = log.activity.work(failedBy: group).map(\.text)
    entry.isPartial = true
    (entry.remembered, entry.instances) = (bursts, group.instances)
    let newer = entries.prefix { other in
      other.status == .current || !other.isWarning && other.id != nil && other.status != .startup
    }
    entries.insert(entry, at: newer.count)
  }
}
