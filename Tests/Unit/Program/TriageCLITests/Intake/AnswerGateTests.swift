import Testing

@testable import Monitoring

/// When a followed pipe shows an answer.
@Suite struct AnswerGateTests {
  /// Each letter is the answer of one second, a capital while a service restarts; x to z are faults.
  ///
  /// The result has the answers that are shown, and `!` for an announcement.
  private static func shown(_ seconds: String) -> String {
    var gate = AnswerGate()
    let start = ContinuousClock.now
    return seconds.enumerated().map { second, letter -> String in
      let answer = letter.lowercased()
      switch gate.take(
        [answer], isBroken: answer >= "x", isRestarting: letter.isUppercase,
        at: start + .seconds(second))
      {
      case .show: return answer
      case .announceRestarts: return "!"
      case .wait: return ""
      }
    }.joined()
  }

  @Test func theFirstAnswerComesAtOnce() { #expect(Self.shown("a") == "a") }

  @Test func onlyAnAnswerThatHoldsIsShown() { #expect(Self.shown("abbccdddddddddd") == "ad") }

  @Test func aFaultWhoseCauseKeepsChangingIsShownInTime() { #expect(Self.shown("axyzxy") == "az") }

  @Test func aFaultOfOneMomentIsNotShown() { #expect(Self.shown("axaaaa") == "a") }

  @Test func restartsAreAnnouncedOnceAndAwaited() { #expect(Self.shown("aBBBBBBBCCCccc") == "a!c") }

  @Test func aRestartThatChangesNothingIsSilent() { #expect(Self.shown("aAAAAAAaaaaa") == "a") }

  @Test func anAnnouncementIsFollowedByAnAnswer() { #expect(Self.shown("aBBaaaaaa") == "a!a") }

  @Test(arguments: ["bc", "ba", "BB"]) func aStackThatNeverSettlesGetsAnAnswer(loop: String) {
    #expect(Self.shown("a" + String(repeating: loop, count: 17)).contains("b"))
  }
}
