@testable import Analysis
import Foundation
import Rules
import TestSupport
import Testing

/// What is wrong with the files of causes is reported.
@Suite struct TriageKnowledgeTests {
  private static let environment: [String: String] = [:]

  @Test("What is wrong with the user's own is told whatever is found")
  func problems() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "own-\(UUID())")
    let causes = folder.appending(path: "causes/own")
    try FileManager.default.createDirectory(at: causes, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data("title: [no\n".utf8).write(to: causes.appending(path: "broken.yaml"))
    let knowledge = try TriageKnowledge(Self.environment, adding: [folder.path()])
    #expect(knowledge.problems.count == 1)
    #expect(knowledge.problems.first?.contains("broken") == true)
  }
}
