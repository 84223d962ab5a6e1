import Matching
import Platform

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

  /// Caddy writes the status after the request's headers.
  private static let maxBytes = 2048

  /// Nil for any other line.
  init?(_ record: UnsafeRawBufferPointer) {
    let line = UnsafeRawBufferPointer(rebasing: record.prefix(Self.maxBytes)).firstLine
    let method = Self.method(in: line)
    let path = method.flatMap { Self.path(in: line, after: $0.upperBound) }
    let status =
      path.flatMap { Self.status(in: line, after: $0.upperBound) }
      ?? Self.status(in: line, after: method == nil ? Self.sentences : Self.keys + Self.sentences)
      ?? method.flatMap { Self.statusAfterTimers(in: line, before: $0.lowerBound) }
    guard let status else { return nil }
    func shape(_ range: Range<Int>?) -> UInt64 {
      guard let range else { return 0 }
      let text = line[range].prefix { $0 != UInt8(ascii: "?") }
      return FailureTally.shape(of: UnsafeRawBufferPointer(rebasing: text))
    }
    self.status = status
    kind = shape(method) &* 31 &+ shape(path)
  }

  private static let methods: [StaticString] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD"]
  private static let pathKeys: [StaticString] = [
    "\"path\":", "\"uri\":", "\"url\":", "\"request_uri\":", "\"RequestPath\":", " path=", " uri=",
    " url=",
  ]
  /// What stands before the status in a line that has a method.
  private static let keys: [StaticString] = [
    "\"status\":", " status=", "\"status_code\":", " status_code=", "\"statusCode\":",
    "\"DownstreamStatus\":", "\"response_code\":", " | ",
  ]
  /// The same in a line that has none.
  private static let sentences: [StaticString] = ["URL returned error:"]

  private static func method(in line: UnsafeRawBufferPointer) -> Range<Int>? {
    var index = 0
    while index < line.count {
      // One comparison rejects all but the capitals from D to P.
      if line[index] &- UInt8(ascii: "D") <= 12, index == 0 || !line[index - 1].isLetter {
        for method in methods where line.holds(method, at: index) {
          let end = index + method.utf8CodeUnitCount
          if end < line.count, line[end] == 0x20 || line[end] == 0x22 { return index..<end }
        }
      }
      index += 1
    }
    return nil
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

  private static func status(in line: UnsafeRawBufferPointer, after keys: [StaticString]) -> Int? {
    keys.lazy.compactMap { key in
      line.end(of: key).flatMap { status(in: line, at: line[$0...].drop(while: isGap).startIndex) }
    }.first
  }

  /// The status that follows HAProxy's five timers.
  private static func statusAfterTimers(in line: UnsafeRawBufferPointer, before end: Int) -> Int? {
    let timers = line[..<end].split(separator: 0x20).first { word in
      word.count { $0 == UInt8(ascii: "/") } == 4 && !word.contains(where: \.isLetter)
    }
    return timers.flatMap { status(in: line, at: min(end, $0.endIndex + 1)) }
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
  fileprivate func holds(_ word: StaticString, at index: Int) -> Bool {
    guard let start = baseAddress, index + word.utf8CodeUnitCount <= count else { return false }
    return bytesEqual(start + index, word.utf8Start, count: word.utf8CodeUnitCount)
  }

  /// The index after the first occurrence of a word.
  fileprivate func end(of word: StaticString) -> Int? {
    guard let start = baseAddress else { return nil }
    // The first byte of a key is a blank or a quote, so the search goes by the second.
    var index = 1
    while index < count,
      let hit = findByte(word.utf8Start[1], from: start + index, count: count - index)
    {
      index = UnsafeRawPointer(hit) - start
      if holds(word, at: index - 1) { return index - 1 + word.utf8CodeUnitCount }
      index += 1
    }
    return nil
  }
}
