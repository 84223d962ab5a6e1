import Foundation
import Rules
import TestSupport
import Testing

/// Which files of a folder of patterns are read.
struct PatternFolderTests {
  private static func read(
    _ files: [String], links: [String: String] = [:], isOfProject: Bool = false
  ) throws -> (ids: [String], problems: [String]) {
    let folder = try TemporaryFolder()
    for file in files { try folder.write(file, "x") }
    for (name, target) in links {
      try FileManager.default.createSymbolicLink(
        atPath: "\(folder.path)/\(name)", withDestinationPath: "\(folder.path)/\(target)")
    }
    let read = withExtendedLifetime(folder) { PatternFolder($0.path, isOfProject: isOfProject) }
    return (read.ruleFiles.map(\.file.id).sorted(), read.problems.map(\.message))
  }

  @Test func filesOfAllDepthsHaveIDs() throws {
    let read = try Self.read(["a/b.yaml", "a/c/d.yaml", "f.yaml", ".g.yaml", "h.txt", ".i/j.yaml"])
    #expect(read == (["a/b", "a/c/d", "f"], []))
  }

  @Test func anotherEndingIsReported() throws {
    #expect(try Self.read(["a/b.yml"]) == ([], ["name it .yaml"]))
  }

  @Test func whatLiesTooDeepIsReportedAndNotRead() throws {
    let deep = "1/2/3/4/5/6/7/"
    let read = try Self.read([deep + "a.yaml", deep + "8/b.yaml"])
    #expect(read == ([deep + "a"], ["not read: too deep, or too many files"]))
  }

  @Test func linksThatLeadInCirclesEnd() throws {
    let read = try Self.read(["a/b.yaml"], links: ["a/x": "", "a/y": "", "a/z": ""])
    #expect(read.ids.contains("a/b") && read.ids.count < 1000 && !read.problems.isEmpty)
  }

  @Test(arguments: [(false, ["a", "b"]), (true, ["a"])])
  func linksOfAProjectAreNotFollowed(isOfProject: Bool, ids: [String]) throws {
    let read = try Self.read(["a.yaml"], links: ["b.yaml": "a.yaml"], isOfProject: isOfProject)
    #expect(read.ids == ids)
  }
}
