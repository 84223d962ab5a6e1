package import Interpretation
import LogImport
package import LogStream
import Redaction

/// A record that outlives its reader, or a start or an end of a container.
package struct ViewedRecord {
  package var service: String
  /// Nanoseconds since 1970: its own time, or else that of the record before it.
  package var time: Int64?
  package var level: Level?
  /// The file, and the 1-based number of the record's first line in it.
  package var path: String = ""
  package var line: Int = 0
  /// What the program wrote.
  package var text: [UInt8]
  /// Whether the engine or compose says this about the container.
  package var isEvent: Bool = false
  /// Whether the shell that saved the log wrote it; it is not interpreted.
  var isRemark = false
  /// The name of its container, where the service has several.
  package var replica: String?
  /// Whether `time` is that of another record, and serves only the order and the filters.
  var isTimeInferred = false
  /// Whether the analysis reads its log in translation.
  var isForeign = false
  /// What it means, once it is interpreted.
  package var event: EventSummary?
  /// Whether a request is shown with its whole line, since a filter chose it by a part of that.
  var showsWholeLine = false

  /// Whether it has nothing but blanks.
  var isBlank: Bool { withText(\.isBlank) }

  /// The memory that it takes.
  var byteCount: Int { MemoryLayout<Self>.size + text.count }

  /// Its level; whatever `--errors` shows is an error.
  package var gravity: Level? { event?.isError == true ? .error : level }

  /// Sets `event`; call it for the records of a container in their order.
  package mutating func interpret(by interpreter: TextInterpreter) {
    guard !isRemark else { return }
    event = withEvent(by: interpreter, interpreter.summary)
    level = event?.level
  }

  func withEvent<Result>(by interpreter: TextInterpreter, _ body: (LogEvent) -> Result) -> Result {
    (isForeign ? withText(SavedForm.english) : text).withByteText { text in
      body(interpreter.event(of: text, in: replica ?? service, time: time, level: level))
    }
  }

  package func withText<Result>(_ body: (ByteText) -> Result) -> Result {
    text.withUnsafeBytes { body(ByteText($0)) }
  }

  /// The text; of a long one, so many bytes of its start and as many of its end.
  package func shortText(_ count: Int) -> String {
    text.withUnsafeBytes { bytes in
      guard bytes.count > 2 * count else { return String(decoding: bytes, as: UTF8.self) }
      return SecretCut.text(bytes, keeping: 0..<count) + " … "
        + SecretCut.text(bytes, keeping: (bytes.count - count)..<bytes.count)
    }
  }
}

extension ViewedRecord {
  package init(_ record: Record, service: String, replica: String? = nil) {
    self.init(
      service: service, time: record.time, level: record.level, line: record.line,
      text: record.text.withBytes { Array($0) }, replica: replica)
  }
}

extension [ViewedRecord] {
  /// The records with the name of a replica only where they, or `others`, show several of a service.
  func namingReplicas(among others: [(service: String, replica: String?)] = []) -> [ViewedRecord] {
    var replicas: [String: Set<String>] = [:]
    for case (let service, let replica?) in others + map({ ($0.service, $0.replica) }) {
      replicas[service, default: []].insert(replica)
    }
    return map { record in
      var record = record
      if replicas[record.service]?.count == 1 { record.replica = nil }
      return record
    }
  }
}
