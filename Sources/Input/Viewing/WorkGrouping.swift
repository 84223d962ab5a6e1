package import Findings
import Interpretation
import LogStream

/// Fills the table of work from interpreted records, by the value of one field.
package struct WorkGrouping {
  package private(set) var table: WorkTable = WorkTable()
  private var folding = RouteFolding()
  private let field: String
  private let parser = RecordParser()

  private static let maxNameLength = 200

  package init(by field: String) { self.field = field }

  /// What the names of the rows may show of a record.
  package var shown: RecordRedaction.Extent {
    ["route", "service", "replica"].contains(field) ? .nameOfWork : .whole
  }

  package mutating func take(_ record: ViewedRecord) {
    let time = record.time.map(Timestamp.init(nanoseconds:))
    if let time { table.addRecord(at: time) }
    if record.event?.isUnreadRequest == true { table.unread += 1 }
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
    let route = RouteFolding.Route(
      service: record.service, name: Self.shortened(name ?? ""),
      category: work.category)
    let request = RouteFolding.Request(status: status, seconds: work.countedSeconds, time: time)
    guard field == "route", work.status != nil else { return table.add(request, to: route) }
    folding.add(request, to: route, in: &table)
  }

  private static func shortened(_ name: String) -> String {
    name.utf8.count <= maxNameLength ? name : String(name.prefix(maxNameLength))
  }

  /// Completes the table after the last record.
  package mutating func finish() {
    folding.flush(into: &table)
  }
}
