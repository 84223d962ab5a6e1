@testable import Analysis
@testable import Intake
import Rules
import TestSupport
import Testing

/// What is wrong with the files of causes is reported.
struct TriageKnowledgeTests {
  @Test func aBrokenCauseIsReportedWithoutAnyInput() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("causes/own/broken.yaml", "title: [no\n")
    let knowledge = try TriageKnowledge([:], adding: [folder.path])
    #expect(knowledge.problems.count == 1)
    #expect(knowledge.problems.first?.contains("broken") == true)
  }
}
