import LogStream

/// Classifies a JSON object as a program's own record or a log server's envelope.
struct LoggedObject {
  /// Whether it wraps a program's output.
  let isEnvelope: Bool
  /// Whether it has a field name that only log servers use.
  let isMarked: Bool
  /// Whether it is a program's own record, or a wrapper that `LogReader` unwraps.
  let isRecord: Bool
  /// The record within it, where the server keeps that as an object.
  private(set) var payload: [UInt8]?
  /// The time of a program's own record.
  private(set) var time: Int64?

  /// Names that only log servers write: `{"insertId":"a","textPayload":…}`.
  private static let marks: Set<String> = [
    "line", "textPayload", "jsonPayload", "attributes", "@message", "_source", "_raw", "eventId",
    "ingestionTime", "logStreamName", "LogMessage", "LogEntry", "Content",
  ]
  /// Metadata fields that an envelope may have beside the message.
  private static let plain: Set<String> = [
    "container", "container_name", "service", "host", "stream", "source", "id",
  ]

  /// `line` is the object on one line.
  init(_ line: [UInt8], _ object: ByteText, _ fields: [FieldRange]) {
    let isWrapped = line.withUnsafeBytes { bytes in
      WrappedJSON.detect(ByteText(bytes)) != nil || JSONFileLine.looksLikeOne(ByteText(bytes))
    }
    var (hasLevel, hasMessage, isMarked, isPlain) = (false, false, false, true)
    for field in fields {
      let name = field.name(in: object)
      isMarked = isMarked || Self.marks.contains(name.string)
      switch FieldRole(name) {
      case .level: hasLevel = true
      case .message: hasMessage = true
      case .time: time = time ?? FieldRole.instant(field.value(in: object))
      case nil:
        isPlain = isPlain && Self.plain.contains(name.string)
      }
    }
    // Azure Container Apps has only these two, which a program may use among others.
    if fields.map({ $0.name(in: object).string }) == ["TimeStamp", "Log"] { isMarked = true }
    self.isMarked = isMarked && !isWrapped && !(hasLevel && hasMessage)
    isEnvelope = self.isMarked || !isWrapped && !hasLevel && hasMessage && isPlain
    isRecord = isWrapped || hasMessage && (hasLevel || time != nil)
    guard isEnvelope else { return }
    payload = Self.payload(object, fields)
  }

  /// The record that Google's and Elastic's servers keep as an object, or the parts that Datadog made
  /// of one.
  private static func payload(_ object: ByteText, _ fields: [FieldRange]) -> [UInt8]? {
    func value(_ name: StaticString, _ fields: [FieldRange], _ object: ByteText) -> ByteText? {
      fields.first { $0.name(in: object).equals(name) }.map { $0.value(in: object) }
    }
    let names: [StaticString] = ["jsonPayload", "_source", "@message"]
    for name in names {
      guard let inner = value(name, fields, object), inner.byte(0) == UInt8(ascii: "{") else {
        continue
      }
      var parts: [FieldRange] = []
      _ = JSONObjectScanner.scan(inner, into: &parts)
      if let message = value("message", parts, inner), isLine(message) { return nil }
      let severity = value("severity", fields, object)
      return merged([("severity", severity)], inner)
    }
    guard let outer = value("attributes", fields, object), outer.byte(0) == UInt8(ascii: "{") else {
      return nil
    }
    var parts: [FieldRange] = []
    guard JSONObjectScanner.scan(outer, into: &parts), let message = value("message", parts, outer),
      let inner = value("attributes", parts, outer), inner.count > 2, !isLine(message)
    else { return nil }
    return merged([("msg", message), ("level", value("status", parts, outer))], inner)
  }

  /// Whether the content of a JSON string is a whole log line.
  private static func isLine(_ text: ByteText) -> Bool {
    text.hasPrefix("{\\\"") || LogStart.matches(text)
  }

  /// The object with string fields prepended, except those whose role it already has.
  private static func merged(_ front: [(StaticString, ByteText?)], _ object: ByteText) -> [UInt8] {
    var fields: [FieldRange] = []
    _ = JSONObjectScanner.scan(object, into: &fields)
    let roles = fields.compactMap { FieldRole($0.name(in: object)) }
    let store = ByteStore(capacity: object.count + 64)
    store.append(UInt8(ascii: "{"))
    for (name, value) in front {
      guard let value else { continue }
      let role = name.withUTF8Buffer { FieldRole(ByteText(UnsafeRawBufferPointer($0))) }
      if let role, roles.contains(role) { continue }
      for byte in "\"\(name)\":\"".utf8 { store.append(byte) }
      store.append(value)
      for byte in "\",".utf8 { store.append(byte) }
    }
    JSONText.append(object.dropping(1), to: store)
    return store.text.array
  }
}
