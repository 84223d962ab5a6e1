import Findings
import JSON
package import ReportModel

/// The members `errors` and `work` of the JSON report.
extension JSONRenderer {
  /// Returns the object of `logtriage errors --json`, whose members are those of a report.
  package func render(_ list: ErrorList) -> String {
    JSONOutput.members([
      "errors": .array(list.entries.map(error)), "errorsOmitted": .integer(list.omitted),
    ]).indented
  }

  func error(_ entry: ErrorList.Entry) -> JSONOutput {
    .members([
      "service": .string(entry.service), "group": .optional(entry.id),
      "severity": .string(entry.isWarning ? "warning" : "error"),
      "type": .optional(entry.error.type), "message": .string(entry.error.message),
      "outer": .strings(entry.error.outer), "place": .optional(entry.code?.location),
      "count": .integer(entry.extent.count), "first": .time(entry.extent.first.time),
      "last": .time(entry.extent.last.time), "status": .string(entry.status.rawValue),
      "new": .bool(entry.isNew), "work": .strings(entry.work.filter { !$0.isEmpty }),
      "sample": sample(entry.sample),
    ])
  }

  /// The first errors that a service works in spite of, for scripts that read its `notes`.
  func notes(on errors: [ErrorList.Entry]) -> [String] {
    errors.filter { $0.isTolerated && $0.status == .other }.prefix(2).map { entry in
      let count = entry.extent.count
      let what =
        entry.id == nil
        ? Phrase.count(count, "failed request") + " lately"
        : count == 1 ? "an error lately" : "an error \(count) times"
      return "has logged \(what): \(entry.sample.text)"
        + (entry.code.map { " (\($0.location))" } ?? "")
    }
  }

  func work(_ work: ErrorList.Work) -> JSONOutput {
    .members([
      "service": .string(work.service), "unit": .string(work.unit.rawValue),
      "count": .integer(work.count), "failed": .integer(work.failed),
      "countedIn": .optional(work.countedIn),
    ])
  }

  func otherWork(_ work: OtherWork) -> JSONOutput {
    .members([
      "queries": .integer(work.queries), "outgoing": .integer(work.outgoing),
      "failedOutgoing": .integer(work.failedOutgoing), "unread": .integer(work.unread),
    ])
  }
}
