import Findings
import Foundation
import Health
import Rules
import Testing

@testable import Failures

/// What is kept of a container's log while it is read.
struct ActivityLinesTests {
  @Test func linesThatDifferInNumbersAreOneKind() {
    let activity = SampleLog.activity((1...50).map { "error 17\($0): no route" })
    #expect(activity.suspects.map(\.count) == [50])
  }

  @Test func theKindsAreBounded() {
    let words = (0..<500).map { number in
      String(String(number).map { Character(UnicodeScalar($0.asciiValue.map { $0 + 49 } ?? 97)) })
    }
    #expect(SampleLog.activity(words.map { "error of \($0)" }).suspects.count == 64)
  }

  @Test(arguments: 1...5)
  func twoPartsAreTheWhole(cut: Int) throws {
    let lines = ["start", "error one", "listening on 1", "error two", "error one", "end"]
    var parts = SampleLog.activity(Array(lines[..<cut]))
    parts.append(SampleLog.activity(Array(lines[cut...])), lines: cut)
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    #expect(try encoder.encode(parts) == encoder.encode(SampleLog.activity(lines)))
  }

  @Test(arguments: [
    ("till: panic in the drawer", true), ("warning about the till, then error 7", true),
    ("till counted, error=0", false),
  ])
  func aLevelInTheWordsMakesAnErrorForReportAndViewAlike(line: String, isError: Bool) {
    let activity = SampleLog.activity(["ready to serve", line])
    #expect(AnalysedLog(activity).analysis.symptoms.contains { $0.level >= .error } == isError)
    #expect(activity.errors.all.contains { !$0.key.isWarning } == isError)
  }

  @Test func detailsBelongToTheLineBefore() {
    let activity = SampleLog.activity([
      "FATAL: files are incompatible", "DETAIL: made by version 3",
    ])
    #expect(
      activity.suspects.map(\.messageText) == [
        "FATAL: files are incompatible\nDETAIL: made by version 3"
      ])
  }

  @Test func eachMarkIsFoundInAnyCaseAndWithAnyJoint() {
    func found(_ text: String) -> Keywords.Mark? {
      Array(text.utf8).withUnsafeBytes(Keywords.mark)
    }
    for word in Keywords.failure {
      #expect(found("ready: \(word)") == .failure)
      #expect(found(word.uppercased().replacing(" ", with: "_")) == .failure)
    }
    #expect(found("Listening") == .ready)
    #expect(found("a fair day") == nil)
  }

  @Test(arguments: [("KeyError: till", 2), ("OSError: no route 7", 1)])
  func tracesAreToldApartByTheirExceptions(second: String, kinds: Int) {
    let traces = ["OSError: no route 1", second].map { "Traceback:\n  File a\n\($0)\n\tmore\n" }
    #expect(SampleLog.activity(traces).suspects.count == kinds)
  }
}
