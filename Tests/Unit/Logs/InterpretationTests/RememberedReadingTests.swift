import Findings
import Interpretation
import LogStream
import Rules
import TestSupport
import Testing

/// A reader remembers kinds and errors for speed, which must not change any event.
struct RememberedReadingTests {
  private struct Reading: Equatable {
    let kind: UInt64
    let level: LineLevel
    let key: ErrorGroup.Key?
  }

  /// Reads records in order, with one reader.
  private func readings(_ texts: [String]) -> [Reading] {
    let parser = RecordParser()
    var (reader, matcher) = (EventReader(), SignatureMatcher(RuleIndex.builtInFormats))
    return texts.map { text in
      text.withByteText { bytes in
        let event = reader.event(
          of: parser.record(of: bytes), source: "", container: "", matcher: &matcher)
        return Reading(kind: event.kind, level: event.level, key: event.errorKey)
      }
    }
  }

  @Test(arguments: 0..<3)
  func aKindDoesNotDependOnEarlierLines(seed: Int) {
    var random = SeededGenerator(seed: seed)
    // The neighbours of the digits in ASCII are among them.
    let alphabet = Array("ap09/:é")
    let lines = (0..<300).map { _ in
      String(repeating: "z", count: 7 * random.below(3))
        + String((0..<3).map { _ in alphabet[random.below(alphabet.count)] })
    }
    #expect(readings(lines) == lines.flatMap { readings([$0]) })
  }

  @Test(arguments: 0..<3)
  func aLevelDoesNotDependOnEarlierLines(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let levels = ["", "INFO ", "WARN ", "ERROR ", "FATAL "]
    let messages = ["0 failed", "7 failed", "GET /a 404 3ms", "GET /a 500 3ms", "tillError: null"]
    let lines = (0..<200).map { _ in levels[random.below(5)] + messages[random.below(5)] }
    #expect(readings(lines) == lines.flatMap { readings([$0]) })
  }

  @Test(arguments: [
    ("cart 17 is lost", "cart 4 is lost", true), ("cart 17 is lost", "cart 17 is late", false),
    ("Uncaught TypeError: no till in /a.php:17", "Uncaught TypeError: no till in /a.php:18", false),
  ])
  func aNumberSplitsAGroupOnlyAsTheLineOfAFrame(first: String, second: String, isSame: Bool) {
    let keys = readings([first, second].map { "2026-01-01 10:00:00 ERROR " + $0 }).map(\.key)
    #expect(keys[0] != nil && (keys[0] == keys[1]) == isSame)
  }

  @Test(arguments: 0..<3)
  func piecesOfTracesInAnyOrderGiveBoundedErrors(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let pieces = [
      "\n", "\r\n", "\n\tat ", "\n  File \"", "\", line ", "\nCaused by: ", "KeyError", ": ", ":",
      "/a.py", "/b.php", "c.rb", " in ", "(", ")", "7", " [", "]:", " panicked at ", "\u{301}", "é",
      "Uncaught ", #"\n\tat "#, " --- [", " : ",
    ]
    let interpreter = TextInterpreter()
    for _ in 0..<100 {
      let tail = (0..<random.below(30)).map { _ in pieces[random.below(pieces.count)] }
      let text = "2026-01-01 10:00:00 ERROR unpaid " + tail.joined()
      let error = text.withByteText { interpreter.event(of: $0).error }
      #expect(error?.frame?.line ?? 1 > 0 && error?.outer.count ?? 0 <= 4, "\(text)")
    }
  }
}
