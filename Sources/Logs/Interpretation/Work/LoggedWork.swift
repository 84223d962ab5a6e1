import Basics
package import Findings
package import LogStream
import Rules

/// Work whose texts are borrowed from its record.
package typealias Work = LoggedWork<ByteText>

/// A request, a job or a query that has ended, as far as the log tells of it.
package struct LoggedWork<Text> {
  package var method: Text?
  /// The path or URL of a request with its query, the name of a job, or the collection of a query.
  package var target: Text?
  /// The HTTP status; nil for a job.
  package var status: Int?
  package var outcome: WorkOutcome
  package var seconds: Double?
  package var id: Text?
  package var client: Text?
  /// Whether an earlier line has reported the same work, so that this one does not count.
  package var isRepeat: Bool = false
  /// Whether a plain line has a sentence beside these values.
  package var hasRemark: Bool
  package var category: WorkCategory = .served
  /// The text of a query, with its values.
  package var statement: Text?
  /// Whether a proxy sent no response; `status` is then 499, as nginx has it.
  package var isUnanswered: Bool = false

  /// The status to show, which is 0 without a response.
  package var shownStatus: Int? { isUnanswered ? 0 : status }

  /// The status by which it counts; nil for a repeat.
  package var countedStatus: Int? {
    isRepeat ? nil : status ?? (outcome == .done ? 200 : outcome == .failed ? 500 : 400)
  }

  /// The duration of an upgraded connection is only how long the client stayed.
  package var countedSeconds: Double? { countedStatus == nil || status == 101 ? nil : seconds }

  package func map<Other>(_ convert: (Text) -> Other) -> LoggedWork<Other> {
    LoggedWork<Other>(
      method: method.map(convert), target: target.map(convert), status: status, outcome: outcome,
      seconds: seconds, id: id.map(convert), client: client.map(convert), isRepeat: isRepeat,
      hasRemark: hasRemark, category: category, statement: statement.map(convert),
      isUnanswered: isUnanswered)
  }
}

extension LoggedWork: Sendable where Text: Sendable {}

extension LoggedWork<ByteText> {
  /// The target without its query.
  package var path: ByteText? { target?.prefix(before: "?") }

  /// Whether it is a health check or a scrape that has succeeded.
  var isAnsweredProbe: Bool {
    guard status != nil, outcome == .done, var path else { return false }
    // Apache wakes its own workers with `OPTIONS *`.
    if path.equals("*") { return true }
    if path.hasSuffix("/") { path = path[0..<path.count - 1] }
    guard let slash = path.lastIndex(of: UInt8(ascii: "/")) else { return false }
    return WorkWords.values[path.dropping(slash + 1)] == .probe
  }

  /// A hash of the method and the path, in which ids do not count; good states store it.
  package var kind: UInt64 { (method.map(LineKind.of) ?? 0) &* 31 &+ (path.map(LineKind.of) ?? 0) }

  /// The same, apart for all routes whose names differ.
  package var routeKind: UInt64 {
    guard let path else { return kind }
    guard path.firstIndex(of: UInt8(ascii: "%")) != nil else {
      return kind &+ RouteName.hashOfNames(in: path)
    }
    return FNV.combine(FNV.hash(RouteName.bytes(of: path)), method.map(LineKind.of) ?? 0)
  }
}

extension LoggedWork<String> {
  /// A job's name, a route such as `GET /items/*`, or a statement without its values.
  package var name: String {
    let place = target?.withByteText { target in
      String(decoding: RouteName.bytes(of: target.prefix(before: "?")), as: UTF8.self)
    }
    let shape = statement?.withByteText(StatementShape.of)
    guard let place else { return shape ?? "" }
    if let shape { return "\(place) \(shape)" }
    return method.map { "\($0) \(place)" } ?? place
  }

  /// Whether the path is that of a health check or a scrape.
  package var isProbe: Bool { status != nil && Self.isProbe(route: name) }

  package static func isProbe(route: String) -> Bool {
    if route == "OPTIONS *" { return true }
    guard route.contains("/"), let last = route.split(separator: "/").last else { return false }
    return String(last).withByteText { WorkWords.values[$0] } == .probe
  }
}
