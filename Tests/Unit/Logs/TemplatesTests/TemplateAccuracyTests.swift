@testable import Templates
import TestSupport
import Testing

/// One configuration on the labelled logs of `../shared/suites/loghub`.
@Suite(.enabled(if: Repository.hasSuite("loghub"), "needs ../shared/suites/loghub"))
struct TemplateAccuracyTests {
  @Test func theAverageOverEightLogsIsAboveTheBars() throws {
    var accuracy = 0.0
    var groupF1 = 0.0
    for name in LabelledLog.names {
      let log = try LabelledLog(name)
      let score = GroupingScore(predicted: try groups(of: log.messages), labels: log.labels)
      print("\(name): GA \(rounded(score.accuracy)) FGA \(rounded(score.groupF1))")
      accuracy += score.accuracy / Double(LabelledLog.names.count)
      groupF1 += score.groupF1 / Double(LabelledLog.names.count)
    }
    print("average: GA \(rounded(accuracy)) FGA \(rounded(groupF1))")
    #expect(accuracy >= 0.88)
    #expect(groupF1 >= 0.90)
  }

  /// The text of the template of each message.
  private func groups(of messages: [String]) throws -> [String] {
    var miner = TemplateMiner()
    let ids = messages.map { miner.add($0) }
    let templates = miner.templateTexts
    return try ids.map { try #require(templates[$0]) }
  }

  private func rounded(_ number: Double) -> Double { (number * 1000).rounded() / 1000 }
}
