package import Failures
import Findings
package import LogStream
import Rules

extension LogPart {
  /// Records an exit that compose reported between the containers' lines; false for any other line.
  mutating func takeEnd(_ record: Record, path: String) -> Bool {
    guard name.isCombined ? record.container == nil : record.time == nil,
      let (container, end) = Self.exit(in: record, path: path)
    else { return false }
    // Below lines that were copied without their prefixes, only compose's form of a name counts.
    guard
      name.isCombined
        || Array(container.utf8).withUnsafeBytes({ ComposePrefix.isReplica(ByteText($0)) })
    else { return false }
    let owner = name.isCombined ? container : Self.unnamed
    failureTallies.update(owner, default: FailureTally()) { $0.end(end) }
    return true
  }

  /// Parses a compose line such as `web-1 exited with code 1`; nil for any other line.
  package static func end(
    in record: Record, path: String
  ) -> (container: String, end: FailureTally.End)? {
    record.container == nil ? exit(in: record, path: path) : nil
  }

  private static func exit(
    in record: Record, path: String
  ) -> (container: String, end: FailureTally.End)? {
    guard record.text[0..<300].contains(" exited with code ") else { return nil }
    // Compose first goes back to the start of the line, to erase its menu.
    let text = String(record.text.string(limit: 300).drop(while: \.isWhitespace))
    let words = text.split(separator: " ")
    guard words.count >= 5, words[1] == "exited", words[2] == "with", words[3] == "code",
      let status = Int(words[4].prefix(while: \.isNumber))
    else { return nil }
    var end = FailureTally.End(
      status: status, time: record.time.map(Timestamp.init(nanoseconds:)))
    (end.text, end.source, end.line) = (text, path, record.line)
    return (String(words[0]), end)
  }
}
