import Findings
import Foundation
import TestSupport
import Testing

@testable import Failures

@Suite struct RequestTallyTests {
  private static func tally(_ lines: some Sequence<(Int, String)>) -> RequestTally {
    var tally = RequestTally()
    for (time, line) in lines {
      Array(line.utf8).withUnsafeBytes { tally.take($0, at: Timestamp(nanoseconds: Int64(time))) }
    }
    return tally
  }

  @Test(arguments: [
    (#"a - - [t] "GET /x HTTP/1.1" 502 7"#, 1), (#"INFO: a - "POST / HTTP/2.0" 500"#, 1),
    (#"a - - [t] "GET /x HTTP/1.1" 404 7"#, 0), (#"request: "GET /x HTTP/1.1", 502"#, 0),
    (#""GET /x HTTP/1.1" 5"#, 0), (#""" 500 7"#, 0), ("\"", 0), ("", 0),
  ])
  func countsServerErrorsOfAccessLogs(line: String, failures: Int) {
    #expect(Self.tally([(1, line)]).failures == failures)
  }

  @Test(arguments: 0..<4)
  func twoHalvesGiveTheWhole(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let lines = (0..<4000).map { time in
      let path = String(
        (0..<3).map { _ in Character(Unicode.Scalar(UInt8(97 + random.below(12)))) })
      return (time, #""GET /\#(path) HTTP/1.1" \#(random.below(2) == 0 ? 200 : 503) 1"#)
    }
    let cut = random.below(lines.count)
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    var merged = try JSONDecoder().decode(
      RequestTally.self, from: encoder.encode(Self.tally(lines[..<cut])))
    merged.merge(Self.tally(lines[cut...]))
    #expect(try encoder.encode(merged) == encoder.encode(Self.tally(lines)))
  }
}
