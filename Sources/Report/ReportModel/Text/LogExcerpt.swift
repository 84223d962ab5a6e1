import Redaction

/// Formats a JSON log record for display; other lines are unchanged.
///
/// It gives the level and the message, then the other fields as `name=value`, except routine ones
/// such as `time` and `pid`: `{"level":"info","msg":"ready","time":"x"}` becomes `info: ready`.
package enum LogExcerpt {
  private static let messages: Set<String> = ["msg", "message"]
  private static let levels: Set<String> = ["level", "lvl", "severity"]
  /// The numeric levels of pino and Bunyan.
  private static let levelNames = [
    "20": "debug", "30": "info", "40": "warn", "50": "error", "60": "fatal",
  ]
  /// The members that hold the message of an error object, the most specific first.
  private static let reasons: [String] = ["message", "errmsg", "msg", "reason", "detail", "error"]
  private static let maxDepth = 3
  private static let traces: Set<String> = ["stack", "stacktrace", "stack_trace", "traceback"]
  private static let routine: Set<String> = [
    "time", "ts", "timestamp", "@timestamp", "action", "t", "pid", "hostname", "v", "logger",
  ]

  /// Returns the excerpt of one line; a line that was cut gives the fields that it still holds.
  package static func of(_ text: String) -> String {
    let bytes = Array(text.utf8)
    let fields = fields(of: bytes)
    let message = fields.first { messages.contains($0.name) } ?? fields.first { $0.name == "error" }
    guard let message, !message.value.hasPrefix("{") else { return withReadableError(text) }
    let level =
      fields.first { levels.contains($0.name) }.map { (levelNames[$0.value] ?? $0.value) + ": " }
      ?? ""
    let others = fields.filter {
      $0.name != message.name && !messages.contains($0.name) && !levels.contains($0.name)
        && !routine.contains($0.name)
        && !$0.name.hasPrefix("build_") && !$0.value.isEmpty && $0.value != "{}"
    }
    let details = others.map { name, value in " \(name)=\(exception(in: value[...]) ?? value)" }
    return level + message.value + details.joined()
  }

  /// Replaces an error object at the end of a text by its message, followed by its other members.
  ///
  /// `failed: {"error":{"code":7,"message":"no access"}}` becomes `failed: no access (code=7)`.
  package static func flattened(_ text: String) -> String {
    guard text.hasSuffix("}"), let start = text.firstRange(of: "{\"")?.lowerBound else {
      return text
    }
    let object = Array(text[start...].utf8)
    var end = 0
    guard raw(in: object, from: &end).utf8.count == object.count,
      !text[start...].contains("} ")
    else { return text }
    var members = leaves(of: object, depth: 1)
    let candidates = reasons.compactMap { reason in
      members.firstIndex { name, value in
        name == reason && value.contains(where: \.isLetter) && !value.contains("{\"")
      }
    }
    guard let index = candidates.first else { return text }
    let message = members.remove(at: index).value
    let details = members.map { name, value in "\(name)=\(value)" }.joined(separator: ", ")
    return text[..<start] + message + (details.isEmpty ? "" : " (\(details))")
  }

  /// The members of an object, with those of a nested object in its place.
  private static func leaves(of object: [UInt8], depth: Int) -> [(name: String, value: String)] {
    fields(of: object).flatMap { member in
      depth < maxDepth && member.value.hasPrefix("{\"")
        ? leaves(of: Array(member.value.utf8), depth: depth + 1) : [member]
    }
  }

  /// A text that ends with an exception in JSON, with only the type and the message of that.
  private static func withReadableError(_ text: String) -> String {
    for opening in text.ranges(of: "{\"").prefix(8) {
      guard let error = exception(in: text[opening.lowerBound...]) else { continue }
      let before = text[..<opening.lowerBound]
      return before.contains("\":") || !before.contains(where: \.isLetter) ? error : before + error
    }
    return text
  }

  /// `TypeError: fetch failed` for an object with a message and a stack trace; nil for any other text.
  private static func exception(in object: Substring) -> String? {
    let members = Dictionary(fields(of: Array(object.utf8))) { first, _ in first }
    guard let message = members["message"], !traces.isDisjoint(with: members.keys) else {
      return nil
    }
    return (members["type"] ?? members["name"]).map { type in "\(type): \(message)" } ?? message
  }

  /// The members of the object that the text begins with; strings without quotes and escapes.
  private static func fields(of bytes: [UInt8]) -> [(name: String, value: String)] {
    var index = bytes.run(from: 0, while: \.isSpace)
    // A sample of a long record may begin at one of its members.
    let opening = ["{", "…"].first { bytes[index...].starts(with: $0.utf8) }
    guard let opening else { return [] }
    index += opening.utf8.count
    var fields: [(name: String, value: String)] = []
    while index < bytes.count, fields.count < 64 {
      index = bytes.run(from: index) { $0.isSpace || $0 == UInt8(ascii: ",") }
      guard index < bytes.count, bytes[index] == UInt8(ascii: "\"") else { break }
      let name = string(in: bytes, from: &index)
      index = bytes.run(from: index) { $0.isSpace || $0 == UInt8(ascii: ":") }
      guard index < bytes.count else { break }
      if bytes[index] == UInt8(ascii: "\"") {
        fields.append((name, string(in: bytes, from: &index)))
      } else {
        fields.append((name, raw(in: bytes, from: &index)))
      }
    }
    return fields
  }

  /// Reads the string whose opening quote is at `index`.
  private static func string(in bytes: [UInt8], from index: inout Int) -> String {
    var result: [UInt8] = []
    index += 1
    while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
      if bytes[index...].starts(with: #"\u"#.utf8) {
        let scalar: Unicode.Scalar? = printableScalar(bytes[index...].dropFirst(2).prefix(4))
        result += scalar.map { Array($0.utf8) } ?? [bytes[index]]
        if scalar != nil { index += 5 }
      } else if bytes[index] == UInt8(ascii: "\\"), index + 1 < bytes.count {
        index += 1
        let isBreak = "ntr".utf8.contains(bytes[index])
        result.append(isBreak ? 0x20 : bytes[index])
      } else {
        result.append(bytes[index])
      }
      index += 1
    }
    index += 1
    return String(decoding: result, as: UTF8.self)
  }

  /// The character of four hexadecimal digits; nil for one that has to stay escaped.
  private static func printableScalar(_ digits: ArraySlice<UInt8>) -> Unicode.Scalar? {
    guard digits.count == 4, let code = UInt32(String(decoding: digits, as: UTF8.self), radix: 16),
      let scalar = Unicode.Scalar(code)
    else { return nil }
    return scalar.properties.isGraphemeBase ? scalar : nil
  }

  /// Reads a number, literal, list or object verbatim, up to the next comma.
  private static func raw(in bytes: [UInt8], from index: inout Int) -> String {
    let start = index
    var depth = 0
    var isQuoted = false
    scan: while index < bytes.count {
      switch bytes[index] {
      case UInt8(ascii: "\\") where isQuoted: index += 1
      case UInt8(ascii: "\""): isQuoted.toggle()
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += isQuoted ? 0 : 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if !isQuoted { depth -= 1 }
        if depth < 0 { break scan }
      case UInt8(ascii: ","):
        if depth == 0, !isQuoted { break scan }
      default: break
      }
      index += 1
    }
    return String(decoding: bytes[start..<min(index, bytes.count)], as: UTF8.self)
  }
}
