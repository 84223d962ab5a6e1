/// Finds the time of a line that has other values before it.
///
/// Such a time makes no header, so a stack trace below the line stays a record of its own.
enum InnerTime {
  /// Nanoseconds since 1970.
  static func of(_ line: ByteText) -> Int64? { instant(in: line[0..<256])?.nanoseconds }

  private static func instant(in line: ByteText) -> ParsedInstant? {
    if line.hasPrefix("[GIN] ") { return InstantParser.dateTime(line, at: 6) }
    if line.hasPrefix("[pid: ") {
      // uWSGI.
      return line.firstIndex(of: "} [").flatMap { InstantParser.weekday(line, at: $0 + 3) }
    }
    guard let dash = line.firstIndex(of: " - ") else { return nil }
    if line.hasPrefix("[Nest] ") { return InstantParser.americanDate(line, at: dash + 3) }
    // An access log has its clients, a dash and the user; PHP-FPM omits the brackets.
    let clients = line[0..<dash]
    guard !clients.contains(" ") || clients.prefix(before: " ").hasSuffix(",") else { return nil }
    let start = line.end(from: dash + 3) { $0 != 0x20 } + 1
    return InstantParser.accessLog(line, at: line.hasPrefix("[", at: start) ? start + 1 : start)
  }
}
