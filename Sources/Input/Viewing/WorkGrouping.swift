package import Findings
import Interpretation
import LogStream

/// Fills the table of work from interpreted records, by the value of one field.
package struct WorkGrouping {
  package private(set) var table: WorkTable = WorkTable()
  private let field: String
  private let parser = RecordParser()

  private static let maxNameLength = 200

  package init(by field: String) { self.field = field }

  package mutating func take(_ record: ViewedRecord) {
    let time = record.time.map(Timestamp.init(nanoseconds:))
    if let time { table.addRecord(at: time) }
    guard let event = record.event, let work = event.work, let status = work.countedStatus else {
      return
    }
    let name: String? =
      switch field {
      case "route": work.name
      case "service": record.service
      case "replica": record.replica ?? record.service
      default: record.withText { FieldCondition.value(of: field, in: event, parser.record(of: $0)) }
      }
    table.addWork(
      String(name?.prefix(Self.maxNameLength) ?? ""), of: record.service, status: status,
      seconds: work.countedSeconds, at: time)
  }
}
