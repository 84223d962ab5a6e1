import Basics
import LogStream

/// The request that a line of an access log or of a client reports.
///
/// | form | example |
/// |---|---|
/// | common | `10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 502 157` |
/// | JSON | `{"method":"GET","uri":"/x","status":502}` |
/// | logfmt | `method=GET path=/x status=502` |
/// | short | `GET /x 502 3.8 ms`, `GET http://api/x -> 502` |
/// | status first | `[GIN] … | 502 | 1ms | 10.0.0.1 | GET "/x"` |
/// | HAProxy | `web app/app1 0/0/1/2/3 502 217 - - ---- 1/1/0/0/0 0/0 "GET /x HTTP/1.1"` |
/// | curl | `curl: (22) The requested URL returned error: 502` |
struct LoggedRequest: Equatable {
  /// A hash of the method and the path.
  ///
  /// Words with a digit do not count, so ids make no new kind.
  let kind: UInt64
  let status: Int
  /// Where the line has the method, and the path without its query.
  private let method: Range<Int>?
  let path: Range<Int>?

  /// Caddy writes the status after the request's headers.
  private static let maxBytes = 2048

  /// Nil for any other line.
  init?(_ firstLine: UnsafeRawBufferPointer) {
    let line = UnsafeRawBufferPointer(rebasing: firstLine.prefix(Self.maxBytes))
    let method = Self.method(in: line)
    // Most lines have neither a method nor the capital of curl's sentence.
    guard method != nil || ByteText(line).firstIndex(of: UInt8(ascii: "U")) != nil else {
      return nil
    }
    let path = method.flatMap { Self.path(in: line, after: $0.upperBound) }
    let status =
      path.flatMap { Self.status(in: line, after: $0.upperBound) }
      ?? method.flatMap { _ in Self.statusOfField(in: line) }
      ?? Self.status(in: line, behind: "URL returned error:")
      ?? method.flatMap { Self.statusAfterTimers(in: line, before: $0.lowerBound) }
    guard let status else { return nil }
    func shape(_ range: Range<Int>?) -> UInt64 {
      range.map { FailureTally.shape(of: UnsafeRawBufferPointer(rebasing: line[$0])) } ?? 0
    }
    self.status = status
    self.method = method
    self.path = path.map { line[$0].prefix { $0 != UInt8(ascii: "?") }.indices }
    kind = shape(method) &* 31 &+ shape(self.path)
  }

  /// The number of slashes in its path.
  func segments(in line: UnsafeRawBufferPointer) -> Int {
    path.map { line[$0].count { $0 == UInt8(ascii: "/") } } ?? 0
  }

  /// `GET /items/*`: the method and the path, with a star for each word that has a digit.
  func route(in line: UnsafeRawBufferPointer) -> String {
    guard let method, let path else { return "" }
    var route = Array(line[method]) + [0x20]
    var rest = line[path].prefix(Self.maxRouteBytes)
    while let first = rest.first {
      let word = rest.prefix { $0.isAlphanumeric }
      if word.isEmpty {
        route.append(first)
      } else {
        route += word.contains { $0.isDigit } ? [UInt8(ascii: "*")] : Array(word)
      }
      rest = rest.dropFirst(max(1, word.count))
    }
    return String(decoding: route, as: UTF8.self)
  }

  private static let maxRouteBytes = 120

  private static let pathKeys: [StaticString] = [
    "\"path\":", "\"uri\":", "\"url\":", "\"request_uri\":", "\"RequestPath\":", " path=", " uri=",
    " url=", ".uri=",
  ]
  /// What stands before the status in a line that has a method; all have `statusStem`.
  private static let statusKeys: [StaticString] = [
    "\"status\":", " status=", "\"status_code\":", " status_code=", "\"statusCode\":",
    "\"DownstreamStatus\":", ".status=", ".status\":",
  ]
  private static let statusStem: StaticString = "tatus"
  /// The most bytes that one of those keys has before the stem.
  private static let maxBytesBeforeStem = 12
  private static let otherStatusKeys: [StaticString] = ["\"response_code\":", " | "]

  private static func method(in line: UnsafeRawBufferPointer) -> Range<Int>? {
    let line = ByteText(line)
    var end = 0
    let start = line.firstIndex(reach: 1) {
      $0.matches(UInt8(ascii: "E"), at: 1) .| $0.matches(UInt8(ascii: "P"))
    } passes: { index in
      guard line.byte(index).isUpper, !line.byte(index - 1).isLetter else { return false }
      end = index
      while line.byte(end).isUpper { end += 1 }
      return isGap(line.byte(end)) && isMethod(line[index..<end])
    }
    return start.map { $0..<end }
  }

  /// Each begins with `P`, or has `E` for its second letter.
  private static func isMethod(_ word: ByteText) -> Bool {
    word.equals("GET") || word.equals("POST") || word.equals("PUT") || word.equals("PATCH")
      || word.equals("DELETE") || word.equals("HEAD")
  }

  /// The word after the method if it is a path or a URL, else the value of a path's key.
  private static func path(in line: UnsafeRawBufferPointer, after method: Int) -> Range<Int>? {
    func word(after index: Int) -> Range<Int>? {
      let text = line[index...].drop(while: isGap).prefix { !isGap($0) }
      let isPath = text.first == UInt8(ascii: "/") || text.starts(with: "http".utf8)
      return isPath ? text.startIndex..<text.endIndex : nil
    }
    return word(after: method) ?? pathKeys.lazy.compactMap { line.end(of: $0).flatMap(word) }.first
  }

  /// The status that follows the path, with at most the protocol and an arrow between them.
  private static func status(in line: UnsafeRawBufferPointer, after path: Int) -> Int? {
    var rest = line[path...].drop(while: isGap)
    if rest.starts(with: "HTTP/".utf8) { rest = rest.drop { !isGap($0) } }
    rest = rest.drop { isGap($0) || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: ">") }
    return status(in: line, at: rest.startIndex)
  }

  private static func statusOfField(in line: UnsafeRawBufferPointer) -> Int? {
    // One search for the stem saves a search of the whole line for each key.
    if let stem = ByteText(line).firstIndex(of: statusStem) {
      let rest = UnsafeRawBufferPointer(rebasing: line[max(0, stem - maxBytesBeforeStem)...])
      for key in statusKeys {
        if let status = status(in: rest, behind: key) { return status }
      }
    }
    for key in otherStatusKeys {
      if let status = status(in: line, behind: key) { return status }
    }
    return nil
  }

  private static func status(in line: UnsafeRawBufferPointer, behind key: StaticString) -> Int? {
    line.end(of: key).flatMap { status(in: line, at: line[$0...].drop(while: isGap).startIndex) }
  }

  /// The status that follows HAProxy's five timers: `0/0/1/2/3 502`.
  private static func statusAfterTimers(in line: UnsafeRawBufferPointer, before end: Int) -> Int? {
    let (head, slash) = (ByteText(line)[0..<end], UInt8(ascii: "/"))
    var wordEnd = 0
    while let first = head.firstIndex(of: slash, from: wordEnd) {
      wordEnd = head.firstIndex(of: 0x20, from: first) ?? end
      let word = line[((head[0..<first].lastIndex(of: 0x20) ?? -1) + 1)..<wordEnd]
      if !word.contains(where: { $0.isLetter }), word.count(where: { $0 == slash }) == 4 {
        return status(in: line, at: min(end, wordEnd + 1))
      }
    }
    return nil
  }

  private static func status(in line: UnsafeRawBufferPointer, at index: Int) -> Int? {
    let word = line[index...].prefix { $0.isDigit || $0.isLetter || $0 == UInt8(ascii: ".") }
    guard word.count == 3, word.allSatisfy(\.isDigit) else { return nil }
    let status = word.reduce(0) { $0 * 10 + Int($1 - 0x30) }
    return (100..<600).contains(status) ? status : nil
  }

  private static func isGap(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x22 }
}

extension UnsafeRawBufferPointer {
  /// The index after the first occurrence of a word.
  fileprivate func end(of word: StaticString) -> Int? {
    ByteText(self).firstIndex(of: word).map { $0 + word.utf8CodeUnitCount }
  }
}
