import Basics
import LogStream
import TestSupport
import Testing

@testable import Interpretation

struct LineKindTests {
  /// The hash as stored parts and good states have it, written for clarity.
  private static func storedShape(_ line: [UInt8]) -> UInt64 {
    let words = line.prefix(240).prefix { $0 != 0x0A }
      .split(omittingEmptySubsequences: false) { !$0.isAlphanumeric }
    return words.filter { !$0.contains(where: \.isDigit) }.reduce(FNV.offsetBasis) { hash, word in
      FNV.combine(hash, word.reduce(0) { FNV.combine($0, UInt64($1)) })
    }
  }

  @Test(arguments: [("12345678-abcd-4bcd-face-123456789abc", true), ("12345678-abcd", false)])
  func aUUIDMakesNoNewKind(id: String, isSame: Bool) {
    let usual = Self.storedShape(Array("job 12345678-1bcd-4bcd-8ace-123456789abc lost".utf8))
    #expect((LineKind.of("job \(id) lost") == usual) == isSame)
  }

  private static func kind(ofTraceEnding end: String) -> UInt64 {
    "Traceback\n  File \"a.py\", line 8, in run\n    ask()\n\(end)".withByteText { text in
      LineKind.ofFailure(text, kind: LineKind.of(text), reason: nil)
    }
  }

  @Test(arguments: [("Busy: waited 9 s", true), ("Missing: no such table", false)])
  func theExceptionAboveATrailerDecidesTheKind(exception: String, isSame: Bool) {
    let usual = Self.kind(ofTraceEnding: "Busy: waited 3 s\nLINE 1: select")
    #expect((Self.kind(ofTraceEnding: exception + "\nLINE 1: select") == usual) == isSame)
  }

  @Test func aTraceThatEndsWithItsExceptionKeepsTheStoredKind() {
    let stored = LineKind.of("Traceback") &* 31 &+ LineKind.of("Busy: waited")
    #expect(Self.kind(ofTraceEnding: "Busy: waited") == stored)
  }

  @Test(arguments: 0..<4)
  func theShapeIsTheStoredOne(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let alphabet = Array("abcXYZefgh07 /-é".utf8)
    for _ in 0..<200 {
      var line = (0..<random.below(300)).map { _ in alphabet[random.below(alphabet.count)] }
      if random.below(4) == 0 { line.insert(0x0A, at: random.below(line.count + 1)) }
      #expect(line.withUnsafeBytes { LineKind.of(ByteText($0)) } == Self.storedShape(line))
    }
  }
}
