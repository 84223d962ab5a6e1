import Findings
import LogStream
import TestSupport
import Testing

@testable import Rules

struct LineShapeTests {
  private static func shape(_ text: String) -> UInt64 {
    text.withByteText { bytes in LineShape(of: bytes, namedIDs: []).hash }
  }

  private static func withZeros(_ text: String) -> [UInt8] {
    var zeroed: [UInt8] = []
    text.withByteText { bytes in
      LineShape.withZeros(in: bytes, namedIDs: []) { copy in zeroed = Array(copy) }
    }
    return zeroed
  }

  private static func count(matching template: String, in lines: [String]) -> Int {
    var matcher = SignatureMatcher(library([("x/a", "match: '\(template)'")]))
    matcher.feed(lines.joined(separator: "\n"), service: "app")
    return matcher.findings.finding("x/a", about: .service("app"))?.count ?? 0
  }

  @Test(arguments: [
    ("took 17 ms", "took 42 ms"), ("job 3f2a9c1b77de ended", "job a0b1c2d3e4f5 ended"),
    ("req-12345678-abcd-4bcd-face-123456789abc", "req-fedcba98-0000-4000-8000-aaaaaaaaaaa1"),
  ])
  func valuesMakeNoNewShape(first: String, second: String) {
    #expect(Self.shape(first) == Self.shape(second))
  }

  @Test(arguments: [
    ("took 17 ms", "took 170 ms"), ("bad face 1", "bed face 1"),
    ("job deadbeefface ended", "job decadefacade ended"),
    ("x3f2a9c1b77de", "xa0b1c2d3e4f5"),
  ])
  func otherWordsAndLengthsMakeANewShape(first: String, second: String) {
    #expect(Self.shape(first) != Self.shape(second))
  }

  @Test(arguments: 0..<3)
  func textsOfOneShapeAreSearchedAlike(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let pieces = ["0a1b2c", "ffe9d8", "abcd", "7777", "-", " ", "z", "12345678-abcd-4bcd-face-"]
    let texts = (0..<2000).map { _ in
      (0..<random.below(6)).map { _ in pieces[random.below(pieces.count)] }.joined()
    }
    for group in Dictionary(grouping: texts, by: Self.shape).values {
      #expect(Set(group.map(Self.withZeros)).count == 1, "\(Set(group))")
    }
  }

  @Test(arguments: [
    ["error 1045 at login", "error 1040 at login"], ["error 1040 at login", "error 1045 at login"],
  ])
  func aNumberDecidesARuleWhicheverLineComesFirst(lines: [String]) {
    #expect(Self.count(matching: "error 1045 at", in: lines + lines) == 2)
  }

  @Test(arguments: ["tenant 3f2a9c1b77de is locked", "tenant 3f2a9c"])
  func aRuleMayNameAnIDOrItsStart(template: String) {
    let lines = ["a0b1c2d3e4f5", "3f2a9c1b77de", "3e2b9d1c77aa"].map { id in
      "tenant \(id) is locked"
    }
    #expect(Self.count(matching: template, in: lines) == 1)
  }

  @Test func aFloodOfShapesLosesNoMatch() {
    let words = (0..<6000).map { number in String(number, radix: 36).filter(\.isLetter) + "k" }
    let lines = zip(words, words.reversed()).map { first, last in "\(first) till is jammed \(last)"
    }
    #expect(Self.count(matching: "till is jammed", in: lines) == lines.count)
  }
}
