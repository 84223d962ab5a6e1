import Basics
package import Findings
package import LogStream
import Rules

/// Work whose texts are borrowed from its record.
package typealias Work = LoggedWork<ByteText>

/// A request or a job that has ended, as far as the log tells of it.
package struct LoggedWork<Text> {
  package var method: Text?
  /// The path or URL of a request with its query, or the name of a job.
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

  /// The status by which it counts; nil for a repeat, and for a job that was neither done nor failed.
  package var countedStatus: Int? {
    isRepeat ? nil : status ?? (outcome == .done ? 200 : outcome == .failed ? 500 : nil)
  }

  /// The duration of an upgraded connection is only how long the client stayed.
  package var countedSeconds: Double? { countedStatus == nil || status == 101 ? nil : seconds }

  package func map<Other>(_ convert: (Text) -> Other) -> LoggedWork<Other> {
    LoggedWork<Other>(
      method: method.map(convert), target: target.map(convert), status: status, outcome: outcome,
      seconds: seconds, id: id.map(convert), client: client.map(convert), isRepeat: isRepeat,
      hasRemark: hasRemark)
  }
}

extension LoggedWork: Sendable where Text: Sendable {}

extension LoggedWork<ByteText> {
  /// The target without its query.
  package var path: ByteText? { target?.prefix(before: "?") }

  /// Whether it is a health check or a scrape that has succeeded.
  var isAnsweredProbe: Bool {
    guard status != nil, outcome == .done, var path else { return false }
    if path.hasSuffix("/") { path = path[0..<path.count - 1] }
    guard let slash = path.lastIndex(of: UInt8(ascii: "/")) else { return false }
    return WorkWords.values[path.dropping(slash + 1)] == .probe
  }

  /// A hash of the method and the path, in which ids do not count; good states store it.
  package var kind: UInt64 { (method.map(LineKind.of) ?? 0) &* 31 &+ (path.map(LineKind.of) ?? 0) }

  /// The same, apart for each version of an API, as the names of routes are.
  package var routeKind: UInt64 { kind &+ UInt64(path?.apiVersion?.digit ?? 0) }
}

extension ByteText {
  /// The first segment of a path such as `v2`, with the offset of its letter.
  fileprivate var apiVersion: (offset: Int, digit: UInt8)? {
    let offset = (0..<count).first { index in
      hasPrefix("/v", at: index) && byte(index + 2).isDigit && !byte(index + 3).isAlphanumeric
    }
    return offset.map { ($0 + 1, byte($0 + 2)) }
  }
}

extension LoggedWork<String> {
  /// A job's name, or a route such as `GET /items/*`, with a star for each id.
  package var name: String {
    guard let target else { return "" }
    var name = method.map { Array("\($0) ".utf8) } ?? []
    target.withByteText { target in
      let path = target.prefix(before: "?")[0..<120]
      let version = path.apiVersion?.offset
      var start = 0
      while start < path.count {
        let wordEnd = path.endOfUUID(at: start) ?? path.end(from: start, while: \.isAlphanumeric)
        let word = path[start..<max(wordEnd, start + 1)].withBytes { Array($0) }
        name += word.contains(where: \.isDigit) && start != version ? [UInt8(ascii: "*")] : word
        start += word.count
      }
    }
    return String(decoding: name, as: UTF8.self)
  }

  /// Whether the path is that of a health check or a scrape.
  package var isProbe: Bool { status != nil && Self.isProbe(route: name) }

  package static func isProbe(route: String) -> Bool {
    guard route.contains("/"), let last = route.split(separator: "/").last else { return false }
    return String(last).withByteText { WorkWords.values[$0] } == .probe
  }
}
