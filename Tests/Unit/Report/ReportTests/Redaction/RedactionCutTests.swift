@testable import Redaction
import Foundation
import TestSupport
import Testing

/// The scanner gives valid spans for every sample, wherever the sample is cut.
struct RedactionCutTests {
  private static func samples() throws -> [[UInt8]] {
    let folder = Repository.root.appending(path: "Tests/Unit/Report/ReportTests/Secrets")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
    let lines = try files.flatMap { name in
      try String(contentsOf: folder.appending(path: name), encoding: .utf8).split(separator: "\n")
    }
    let texts = lines.map {
      String($0).replacing("↵", with: "\n").replacing("␛", with: "\u{1b}").replacing("⟦", with: "")
        .replacing("⟧", with: "")
    }
    return (texts + RedactorTests.planted.map(\.text)).map { Array($0.utf8) }
  }

  /// Whether the spans of a text are inside it, not empty, in order and without overlap.
  private static func hasValidSpans(_ bytes: [UInt8]) -> Bool {
    var free = 0
    return SecretScanner.spans(in: bytes).allSatisfy { span in
      defer { free = span.range.upperBound }
      return span.range.lowerBound >= free && !span.range.isEmpty
        && span.range.upperBound <= bytes.count
    }
  }

  @Test func everySampleMayEndAtAnyByte() throws {
    let samples = try Self.samples()
    var random = SeededGenerator(seed: 1)
    let cuts = Sweep.of(samples, few: 20).flatMap { sample -> [[UInt8]] in
      let starts = (0..<4).map { _ in random.below(sample.count) }
      return sample.indices.map { Array(sample[..<$0]) } + starts.map { Array(sample[$0...]) }
    }
    #expect(samples.count > 400)
    #expect(cuts.filter { !Self.hasValidSpans($0) } == [])
  }

  @Test(arguments: Sweep.of(0..<4, few: 1))
  func cutSamplesMayBeJoined(seed: Int) throws {
    let samples = try Self.samples()
    let joints = ["", "\n", " ", "'", "\"", "\\", "…", "\u{1b}[", "\\u00", "${", "://", "@", "%"]
    var random = SeededGenerator(seed: seed)
    var redactor = Redactor(hidesAddresses: true)
    for _ in 0..<500 {
      var bytes: [UInt8] = []
      for _ in 0..<3 {
        let sample = samples[random.below(samples.count)]
        let cut = random.below(sample.count + 1)
        bytes += random.below(3) == 0 ? sample[cut...] : sample[..<cut]
        bytes += joints[random.below(joints.count)].utf8
      }
      #expect(Self.hasValidSpans(bytes), "\(String(decoding: bytes, as: UTF8.self))")
      #expect(redactor.redact(bytes).isEmpty == bytes.isEmpty)
    }
  }

  @Test(arguments: ["IDENTIFIED BY ", "IDENTIFIED BY \nnext line"])
  func aStatementThatEndsBeforeItsPasswordIsUnchanged(text: String) {
    var redactor = Redactor()
    #expect(redactor.redact(text) == text)
  }

  @Test func aPasswordInAQuotedStatementIsHidden() {
    var redactor = Redactor()
    #expect(
      redactor.redact("near 'IDENTIFIED BY 'Walnut49c258e'' at line 1")
        == "near 'IDENTIFIED BY '<password-1>'' at line 1")
  }
}
