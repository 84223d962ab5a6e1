import Findings
import ReportModel

extension TriageReport {
  /// Adds the errors and the activity that records have kept of logs which are gone.
  ///
  /// Only what precedes the known counts is added, so that nothing counts twice.
  mutating func addDeletedLogs(of records: [IncidentRecord]) {
    for record in records.sorted(by: { $0.last > $1.last }) {
      for group in record.errors.reversed() { errors.add(group, of: record.root) }
      guard let index = activity.rows.firstIndex(where: { $0.service == record.root }) else {
        continue
      }
      let added = activity.rows[index].intervals.prepend(record.activity)
      if added.records > 0 { activity.rows[index].isPartlyRemembered = true }
    }
  }
}

extension ErrorList {
  fileprivate mutating func add(_ group: IncidentRecord.ErrorCount, of service: String) {
    guard let index = entries.firstIndex(where: { $0.service == service && $0.id == group.id })
    else {
      var entry = Entry(service, group.error, sample: group.sample, extent: group.extent)
      entry.id = group.id
      entry.code = group.code
      entry.work = group.work
      entry.isPartial = true
      entry.remembered = [group.extent]
      let current = entries.prefix { other in other.status == .current }
      return entries.insert(entry, at: current.count)
    }
    guard entries[index].extent.first.seconds(since: group.extent.last) ?? 0 > 0 else { return }
    entries[index].extent.count += group.extent.count
    entries[index].extent.first.time = group.extent.first.time
    entries[index].remembered.append(group.extent)
    entries[index].isPartial = true
  }
}
