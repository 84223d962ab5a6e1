import Builds
import Foundation
import Testing

/// The parser's test files in a clone of BuildKit, each beside the tree that BuildKit reads.
struct BuildKitSuiteTests {
  private static let clone = ProcessInfo.processInfo.environment["LOGTRIAGE_BUILDKIT"]

  @Test(.enabled(if: clone != nil, "LOGTRIAGE_BUILDKIT names no clone of BuildKit"))
  func keywordsFlagsAndCommandsAreTheSame() throws {
    let folder = (Self.clone ?? "") + "/frontend/dockerfile/parser/testfiles/"
    let names = try FileManager.default.contentsOfDirectory(atPath: folder)
    #expect(!names.isEmpty)
    for name in names {
      let read = Dockerfile(
        Array(try Data(contentsOf: URL(filePath: folder + name + "/Dockerfile")))
      ).instructions
      let trees = try String(contentsOfFile: folder + name + "/result", encoding: .utf8).split(
        separator: "\n")
      #expect(read.count == trees.count, "\(name)")
      for (instruction, tree) in zip(read, trees) {
        #expect(tree.hasPrefix(Self.start(ofTree: instruction)), "\(name)")
      }
    }
  }

  /// `(cmd ["--flag"] "a" "b")`; only commands have their arguments in it.
  private static func start(ofTree instruction: Instruction) -> String {
    func quoted(_ words: [String]) -> String {
      let escapes = ["\\'": "'", "\\0": "\\x00", "\\u{08}": "\\b", "\\u{0C}": "\\f"]
      return escapes.reduce(words.map(\.debugDescription).joined(separator: " ")) { text, escape in
        text.replacing(escape.key, with: escape.value)
      }
    }
    var parts = ["(" + instruction.keyword.lowercased()]
    if !instruction.flags.isEmpty { parts.append("[\(quoted(instruction.flags))]") }
    let words = instruction.execWords ?? [instruction.arguments].filter { text in !text.isEmpty }
    if ["RUN", "CMD", "ENTRYPOINT"].contains(instruction.keyword), !words.isEmpty {
      parts.append(quoted(words) + ")")
    }
    return parts.joined(separator: " ")
  }
}
