import Basics
import LogStream

/// The part `[time] "request" status` of an access log, whatever the client sent as its request.
struct CommonLogLine {
  /// Both are nil for a malformed request, such as `-` or the bytes of a TLS handshake.
  private(set) var method: ByteText?
  private(set) var path: ByteText?
  let hasProtocol: Bool
  /// Nil where the server wrote `0` or `-`.
  let status: Int?
  /// What follows the status.
  let rest: ByteText

  private static let maxFrontLength = 400

  /// The offsets of the text between the quotes that follow the time.
  static func request(in line: ByteText) -> Range<Int>? {
    guard let bracket = line[0..<Self.maxFrontLength].firstIndex(of: "] \"") else { return nil }
    var close = bracket + 2
    repeat {
      guard let next = line.firstIndex(of: "\" ", from: close + 1) else { return nil }
      close = next
    } while line.byte(close - 1) == UInt8(ascii: "\\")
    return (bracket + 3)..<close
  }

  init?(_ line: ByteText, request quoted: Range<Int>) {
    let (bracket, close) = (quoted.lowerBound - 3, quoted.upperBound)
    let (request, code) = (line[quoted], line.dropping(close + 2).prefix(before: " "))
    (status, rest) = (code.status, line.dropping(close + 2 + code.count))
    guard status != nil || code.equals("0") || code.equals("-") || code.equals("000") else {
      return nil
    }
    let verb = request.prefix(before: " ")
    let target = request.dropping(verb.count + 1).prefix(before: " ")
    hasProtocol = request.dropping(verb.count + target.count + 1).contains(" HTTP/")
    guard verb.isMethod || Self.endsWithAccessTime(line[0..<bracket]) else { return nil }
    if target.isPath || target.equals("*"), verb.end(from: 0, while: \.isLetter) == verb.count {
      (method, path) = (verb, target)
    }
  }

  private static func endsWithAccessTime(_ front: ByteText) -> Bool {
    front.lastIndex(of: UInt8(ascii: "[")).flatMap { InstantParser.accessLog(front, at: $0 + 1) }
      != nil
  }
}
