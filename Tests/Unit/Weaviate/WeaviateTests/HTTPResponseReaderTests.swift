@testable import Weaviate
import TestSupport
import Testing

/// Responses as they come over the wire: whole, in pieces, damaged, hostile.
struct HTTPResponseReaderTests {
  /// What is made of bytes that arrive in pieces of a size, and then the end.
  private static func read(
    _ text: String, piece: Int = .max, maxBodyBytes: Int = 1000
  ) -> (status: Int, body: String, problem: String?) {
    var reader = HTTPResponseReader(maxBodyBytes: maxBodyBytes)
    var rest = Array(text.utf8)[...]
    var progress = HTTPResponseReader.Progress.incomplete
    while progress == .incomplete, !rest.isEmpty {
      progress = reader.append(rest.prefix(piece))
      rest = rest.dropFirst(min(piece, rest.count))
    }
    if progress == .incomplete { progress = reader.end() }
    let body = String(decoding: reader.body, as: UTF8.self)
    if case .failed(let reason) = progress { return (reader.status, body, reason.text) }
    return (reader.status, body, nil)
  }

  static let whole: [(text: String, status: Int, body: String)] = [
    ("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", 200, "ok"),
    ("HTTP/1.1 200 OK\r\ncontent-length:2 \r\nX: y\r\n\r\nokrest", 200, "ok"),
    ("HTTP/1.0 503 \r\n\r\nto the end", 503, "to the end"),
    ("HTTP/1.1 200\r\n\r\n", 200, ""), ("HTTP/1.1 204 No\r\n\r\n", 204, ""),
    ("HTTP/1.1 200 OK\nContent-Length: 3\n\nabc", 200, "abc"),
    ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n", 200, "abc"),
    (
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\n1;x=y\r\na\r\nA\r\n0123456789\r\n0\r\nT: 1\r\n\r\n",
      200, "a0123456789"
    ),
    ("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 C\r\nContent-Length: 1\r\n\r\nx", 201, "x"),
    ("HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\nx", 200, "x"),
  ]

  @Test(arguments: whole, [1, 2, 3, 7, .max])
  func isTheSameInPiecesOfAnySize(
    response: (text: String, status: Int, body: String), piece: Int
  ) {
    let result = Self.read(response.text, piece: piece)
    #expect(result.problem == nil)
    #expect(result.status == response.status && result.body == response.body)
  }

  @Test(
    arguments: [
      ("", "without an answer"), ("HTTP/1.1 200 OK\r\n", "middle of"),
      ("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nabc", "middle of"),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nab", "middle of"),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n", "middle of"),
      ("SSH-2.0-OpenSSH_9\r\n", "not an HTTP response"), ("<html>", "not an HTTP response"),
      ("HTTP/1.1 20x OK\r\n\r\n", "not an HTTP response"),
      ("HTTP/1.1 99 OK\r\n\r\n", "not an HTTP response"),
      ("HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n", "not an HTTP response"),
      (
        "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nxx",
        "not an HTTP response"
      ),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: gzip\r\n\r\nxx", "not an HTTP response"),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n", "not an HTTP response"),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nabc\r\n", "not an HTTP response"),
      ("HTTP/1.1 101 Switch\r\n\r\n", "not an HTTP response"),
      ("HTTP/1.1 200 OK\r\nContent-Length: 99999999999999999999\r\n\r\n", "not an HTTP response"),
      ("HTTP/1.1 200 OK\r\nContent-Length: 1001\r\n\r\n", "too long"),
      ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nfffffff\r\n", "too long"),
    ])
  func anIncompleteResponseIsNamed(text: String, problem: String) {
    #expect(Self.read(text).problem?.contains(problem) == true)
  }

  @Test func anEndlessHeadIsRefused() {
    let head = "HTTP/1.1 200 OK\r\n" + String(repeating: "X: y\r\n", count: 20_000)
    #expect(Self.read(head, piece: 4096).problem == "this is not an HTTP response")
    let line = "HTTP/1.1 200 OK\r\nX: " + String(repeating: "y", count: 100_000)
    #expect(Self.read(line, piece: 4096).problem == "this is not an HTTP response")
  }

  @Test func anEndlessBodyIsRefused() {
    let text = "HTTP/1.1 200 OK\r\n\r\n" + String(repeating: "y", count: 5000)
    #expect(Self.read(text, piece: 100).problem == "the answer is too long")
  }

  /// Mutations of good responses: every one ends as a response or a problem, in bounded memory.
  @Test func mutatedResponsesTerminate() {
    var generator = SeededGenerator(seed: 41)
    for _ in 0..<20_000 {
      var bytes = Array(
        Self.whole[Int.random(in: 0..<Self.whole.count, using: &generator)].text.utf8)
      for _ in 0..<Int.random(in: 1...4, using: &generator) where !bytes.isEmpty {
        let index = Int.random(in: 0..<bytes.count, using: &generator)
        switch Int.random(in: 0..<3, using: &generator) {
        case 0: bytes[index] = UInt8.random(in: 0...255, using: &generator)
        case 1: bytes.remove(at: index)
        default: bytes.insert(UInt8.random(in: 0...255, using: &generator), at: index)
        }
      }
      let piece = Int.random(in: 1...20, using: &generator)
      let result = Self.read(String(decoding: bytes, as: UTF8.self), piece: piece)
      #expect(result.body.utf8.count <= 3000)
      #expect(result.problem != nil || (100...599).contains(result.status))
    }
  }
}
