import Basics
package import Findings
package import LogStream
import Rules

/// A copy of an event that outlives its record; its texts are not yet redacted.
package struct EventSummary: Sendable {
  package let role: LogEvent.Role
  package let level: Level?
  /// Whether `view --errors` shows it.
  package let isError: Bool
  /// The kind of the line, or of the request with its status.
  package let kind: UInt64
  package var work: LoggedWork<String>?
  package let isUnreadRequest: Bool
  package let errorKey: ErrorGroup.Key?
  /// Nil unless the interpreter reads errors.
  package var error: LoggedError?

  init(_ event: LogEvent, isError: Bool) {
    // While a log is read, a piece of a word is enough to keep a line as a possible start.
    let isNoStart =
      event.role == .start && !StartBanner.isIn(event.record.message.string(limit: 240))
    (role, level, self.isError) = (isNoStart ? .ordinary : event.role, event.record.level, isError)
    errorKey = event.errorKey
    isUnreadRequest = event.isUnreadRequest
    work = event.work?.map { $0.string(limit: 2048) }
    if let status = work?.status, work?.outcome != .done, event.mark == .failure {
      // The reason after the status, such as `Not Found`, says nothing more.
      let line = event.record.text.mainLine.string(limit: 2048)
      let words = line.utf8.split(separator: 0x20).map(Substring.init)
      let front = words.prefix { $0 != "\(status)" }
      let rest = words.dropFirst(front.count + 1).drop { $0.first?.isUppercase == true }
      if Complaints.level(of: (front + rest).joined(separator: " ")) != nil {
        work?.hasRemark = true
      }
    }
    if event.isAccessLine, let request = event.work {
      kind = FNV.combine(request.kind, UInt64(request.status ?? 0))
    } else {
      kind = event.kind
    }
  }

  /// The known values by name; one that is no text is a number or a Boolean of JSON.
  package var fields: [(name: String, value: String, isText: Bool)] {
    var all: [(name: String, value: String, isText: Bool)] = []
    func add(_ name: String, _ value: (some CustomStringConvertible)?) {
      if let value { all.append((name, value.description, value is String)) }
    }
    add("role", role.rawValue)
    add("level", level?.rawValue)
    add("isError", isError)
    add("errorGroup", errorKey?.id)
    add("errorFamily", errorKey?.folded?.id)
    add("errorType", error?.type)
    add("errorMessage", error?.message)
    add("errorPlace", error?.frame?.place)
    if isUnreadRequest { add("isUnread", true) }
    guard let work else { return all }
    add("method", work.method)
    if work.category != .served { add("category", work.category.rawValue) }
    if work.category == .query {
      add("statement", work.name)
    } else {
      add(work.status == nil ? "job" : "path", work.target)
    }
    add("route", work.status == nil || work.target == nil ? nil : work.name)
    add("status", work.shownStatus)
    add("outcome", work.outcome.rawValue)
    add("duration", work.seconds.map { ($0 * 1e9).rounded() / 1e9 })
    add("id", work.id)
    add("client", work.client)
    add("isProbe", work.isProbe)
    add("isRepeat", work.isRepeat)
    return all
  }
}
