import Basics
import Findings
import Intake
package import Interpretation
import LogStream

/// Writes records as text, without control characters, into a buffer that the caller empties.
package final class RecordWriter {
  package enum Form: Sendable {
    /// Time, service, level, and the message with its fields.
    case columns
    /// The lines as the program wrote them.
    case raw
    /// One object for each record.
    case json
  }

  package var usesColor: Bool = false
  let form: Form
  private let output = ByteStore(capacity: 1 << 17)
  private let body = ByteStore()
  private let stamp = ByteStore()
  private let parser = RecordParser()
  private var labels: [String: [UInt8]] = [:]
  private var width = 0
  private let zone = ClockZone.shown
  /// The day and the zone's offset, in nanoseconds, that the last heading has named.
  private var day: Int64?
  private var shift: Int64 = 0

  /// A longer name of a service would take the room of the message.
  private static let maxNameWidth = 24
  /// How the names of the fields begin that stay beside the row of a request.
  private static let errorPrefixes: [[UInt8]] =
    ["err", "exc", "stack", "traceback", "reason", "cause", "detail", "@x"].map { Array($0.utf8) }
  private static let nanosecondsPerDay: Int64 = 86_400_000_000_000

  package init(_ form: Form, services: some Sequence<String> = []) {
    self.form = form
    width = min(Self.maxNameWidth, services.map { DisplayWidth.of($0) }.max() ?? 0)
  }

  var byteCount: Int { output.count }

  /// Returns what was written, and forgets it.
  package func takeBytes() -> [UInt8] {
    defer { output.removeAll() }
    let text = output.text
    guard form != .raw, text.contains("##") else { return text.withBytes { Array($0) } }
    let lines = text.string.split(separator: "\n", omittingEmptySubsequences: false)
    return Array(lines.map { WorkflowCommands.defused(String($0)) }.joined(separator: "\n").utf8)
  }

  package func write(_ record: ViewedRecord) {
    switch form {
    case .columns: writeColumns(record)
    case .json: writeObject(record)
    case .raw:
      record.withText { output.append(printable: $0) }
      output.append(0x0A)
    }
  }

  /// Writes a line of the view's own, such as the count of repeats.
  package func write(remark: String) {
    guard form == .columns else { return }
    paint("2") { output.append(text: SanitizedText.line(remark)) }
    output.append(0x0A)
  }

  /// The message of a record, and its fields as `name=value`.
  package func message(of record: ViewedRecord) -> String { shownText(of: record).string }

  /// The same as bytes, valid until the next call.
  func shownText(of record: ViewedRecord) -> ByteText {
    compose(record, usesColor: false)
    return body.text
  }

  // MARK: Columns

  private func writeColumns(_ record: ViewedRecord) {
    if let time = record.time {
      stamp.removeAll()
      let wallClock = zone.wallClock(at: Timestamp(nanoseconds: time)).nanoseconds
      EngineStamp.write(wallClock, to: stamp)
      let day = wallClock.flooredDivision(by: Self.nanosecondsPerDay).quotient
      if self.day != day || shift != wallClock - time {
        (self.day, shift) = (day, wallClock - time)
        let name = zone.offset(at: Timestamp(nanoseconds: time)).name
        write(remark: "-- \(stamp.text[0..<10].string) \(name)")
      }
    }
    compose(record, usesColor: usesColor)
    let (text, label) = (body.text, self.label(of: record.replica ?? record.service))
    var start = 0
    repeat {
      let end = text.firstIndex(of: 0x0A, from: start) ?? text.count
      if record.time != nil, !record.isTimeInferred, start == 0 {
        paint("2") { output.append(stamp.text[11..<23]) }
        output.append(0x20)
      } else if day != nil {
        output.append(literal: "             ")
      }
      label.withUnsafeBytes { output.append(ByteText($0)) }
      if record.isRemark {
        paint("2") { output.append(text[start..<end]) }
      } else if start == 0 {
        writeFirst(text[0..<end], of: record)
      } else {
        output.append(text[start..<end])
      }
      output.append(0x0A)
      start = end + 1
    } while start < text.count
  }

  private func writeFirst(_ line: ByteText, of record: ViewedRecord) {
    if record.isEvent {
      return paint(record.level == nil ? "1" : "1;31") {
        output.append(literal: "*** ")
        output.append(line)
      }
    }
    // Most servers log a failed request at the level of a note.
    if let level = record.level, level >= .warning || record.event?.work?.status == nil {
      let (word, colour) = Self.style(of: level)
      paint(colour) { output.append(literal: word) }
    }
    let isMarked = usesColor && record.level ?? .info < .error && record.gravity == .error
    if isMarked { paint("31") { output.append(line) } } else { output.append(line) }
  }

  private static func style(of level: Level) -> (word: StaticString, colour: StaticString) {
    switch level {
    case .trace: ("TRACE ", "2")
    case .debug: ("DEBUG ", "2")
    case .info: ("INFO ", "32")
    case .warning: ("WARN ", "33")
    case .error: ("ERROR ", "1;31")
    case .fatal: ("FATAL ", "1;31")
    }
  }

  /// The padded name and its bar; red, green and yellow are left to the levels.
  private func label(of service: String) -> [UInt8] {
    if let known = labels[service] { return known }
    let name = SanitizedText.line(service)
    let cells = DisplayWidth.of(name)
    if min(cells, Self.maxNameWidth) > width {
      (width, labels) = (min(cells, Self.maxNameWidth), [:])
    }
    let colours = ["36", "35", "34", "96", "95", "94"]
    let colour = colours[Int(FNV.hash(name.utf8) % UInt64(colours.count))]
    let padded = name + String(repeating: " ", count: max(0, width - cells)) + " |"
    let label = Array((usesColor ? "\u{1b}[\(colour)m\(padded)\u{1b}[0m " : padded + " ").utf8)
    labels[service] = label
    return label
  }

  private func paint(_ colour: StaticString, _ write: () -> Void) {
    output.paint(usesColor ? colour : nil, write)
  }

  /// Puts the message and the fields into `body`; the time and the level have columns.
  private func compose(_ record: ViewedRecord, usesColor: Bool) {
    body.removeAll()
    record.withText { text in
      // Compose goes back to the start of the line before it tells an exit.
      if record.isEvent {
        return body.append(printable: text.dropping(text.hasPrefix("\r") ? 1 : 0))
      }
      var parts = parts(of: text, hasLevel: record.level != nil)
      if let request = record.event?.work, request.status != nil, request.target != nil {
        Self.row(of: request).withByteText { body.append(printable: $0) }
        let isTrouble = record.event?.role.isTrouble == true
        if !record.showsWholeLine {
          parts?.fields.removeAll { field in !Self.isAboutError(field) }
          if !isTrouble, !request.hasRemark { parts?.message = nil }
          if parts == nil, !isTrouble, !request.hasRemark {
            return body.append(
              printable: text.dropping(text.range(of: text.mainLine)?.upperBound ?? 0))
          }
        }
        if parts == nil || parts?.message?.isEmpty == false { body.append(literal: "  ") }
      }
      guard let (message, fields) = parts else {
        let message = withoutHeader(text, of: record)
        if record.time == nil || record.isTimeInferred {
          appendTime(inHeader: text[0..<(text.count - message.count)])
        }
        body.append(printable: message.firstLine)
        body.append(printable: Self.jobPairs(inHeader: text[0..<(text.count - message.count)]))
        return body.append(printable: message.dropping(message.firstLine.count))
      }
      if let message { body.append(printable: message) }
      for field in fields {
        if !body.isEmpty { body.append(0x20) }
        body.paint(usesColor ? "2" : nil) {
          body.append(printable: field.name)
          body.append(UInt8(ascii: "="))
        }
        let value = field.value
        let isQuoted =
          value.firstIndex(of: 0x20) != nil && !value.hasPrefix("{") && !value.hasPrefix("[")
        if isQuoted { body.append(0x22) }
        body.append(printable: value)
        if isQuoted { body.append(0x22) }
      }
    }
  }

  /// Keeps a time that no column shows, since it lacks a date or a year.
  private func appendTime(inHeader header: ByteText) {
    let clocks = (0..<min(header.count, 32)).lazy.compactMap { InstantParser.clock(header, at: $0) }
    guard let end = clocks.first?.end else { return }
    body.append(printable: header[(header.hasPrefix("[") ? 1 : 0)..<end])
    body.append(0x20)
  }

  /// Sidekiq has a job's name, id and duration before the level.
  private static func jobPairs(inHeader header: ByteText) -> ByteText {
    guard let start = header.firstIndex(of: " class="),
      let last = header.lastIndex(of: UInt8(ascii: "="))
    else { return header[0..<0] }
    return header[start..<header.end(from: last) { $0 != 0x20 }]
  }

  /// A line of syslog keeps its host and program, and its date too where no column shows the time.
  private func withoutHeader(_ text: ByteText, of record: ViewedRecord) -> ByteText {
    let message = parser.message(of: text)
    let isSyslog = text.byte(0).isUpper && text.hasPrefix(":", at: 9) && text.hasPrefix(":", at: 12)
    guard isSyslog, message.count < text.count, text.byte(15) == 0x20 else { return message }
    return record.time == nil || record.isTimeInferred ? text : text.dropping(16)
  }

  /// `GET /carts/7 502 12ms 10.0.0.1 id=7f`, whatever the format of the line.
  package static func row(of request: LoggedWork<String>) -> String {
    let duration = request.seconds.map(Phrase.elapsed)
    let words = [
      request.method, request.target, request.shownStatus.map(String.init), duration,
      request.client,
      request.id.map { "id=\($0)" },
    ]
    return words.compactMap { $0 }.joined(separator: " ")
  }

  private static func isAboutError(_ field: RecordFields.Field) -> Bool {
    field.value.count > 2 && !field.value.equals("null")
      && errorPrefixes.contains { RecordChoice.contains(field.name[0..<$0.count], $0) }
  }

  /// The message of a structured record, and its fields apart from time and level.
  private func parts(of text: ByteText, hasLevel: Bool)
    -> (message: ByteText?, fields: [RecordFields.Field])?
  {
    guard var fields = parser.fields(of: text)?.all, !fields.isEmpty else { return nil }
    var message: ByteText?
    var (hasTime, isLevelDue) = (false, hasLevel)
    fields.removeAll { field in
      switch FieldRole(field.name) {
      case .message where message == nil: message = field.value
      case .level where isLevelDue: isLevelDue = false
      case .time where !hasTime && FieldRole.instant(field.value) != nil: hasTime = true
      default: return false
      }
      return true
    }
    return (message, fields)
  }

  // MARK: JSON

  private func writeObject(_ record: ViewedRecord) {
    func member(_ name: StaticString, _ value: String) {
      output.append(literal: name)
      value.withByteText { output.append(quoted: $0) }
    }
    member("{\"service\":", record.service)
    if let time = record.time {
      output.append(literal: ",\"time\":\"")
      EngineStamp.write(time, to: output)
      output.append(literal: record.isTimeInferred ? "\",\"timeInferred\":true" : "\"")
    }
    if let level = record.level { member(",\"level\":", level.rawValue) }
    if record.isEvent { output.append(literal: ",\"event\":true") }
    if let replica = record.replica { member(",\"replica\":", replica) }
    for (name, value, isText) in record.event?.fields ?? [] where name != "level" {
      output.append(text: ",\"\(name)\":")
      if isText { member("", value) } else { output.append(text: value) }
    }
    if !record.path.isEmpty {
      member(",\"source\":", record.path)
      output.append(text: ",\"line\":\(record.line)")
    }
    record.withText { text in
      let parts = self.parts(of: text, hasLevel: record.level != nil)
      output.append(literal: ",\"message\":")
      output.append(quoted: parts == nil ? parser.message(of: text) : parts?.message ?? text)
      guard let fields = parts?.fields, !fields.isEmpty else { return }
      for (index, field) in fields.enumerated() {
        output.append(literal: index == 0 ? ",\"fields\":{" : ",")
        output.append(quoted: field.name)
        output.append(UInt8(ascii: ":"))
        output.append(quoted: field.value)
      }
      output.append(UInt8(ascii: "}"))
    }
    output.append(literal: "}\n")
  }
}
