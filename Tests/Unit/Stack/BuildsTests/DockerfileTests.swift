import TestSupport
import Testing

@testable import Builds

/// A Dockerfile is read as Docker reads it, and each instruction keeps its lines.
struct DockerfileTests {
  private func instructions(_ text: String) -> [Instruction] {
    Dockerfile(Array(text.utf8)).instructions
  }

  private func build(_ text: String, target: String? = nil, arguments: [String: String] = [:])
    -> Build?
  {
    var options = Build.Options(dockerfile: "Dockerfile", context: "")
    options.target = target
    options.arguments = arguments
    return Build(options, listing: ProjectListing()) { path in
      path == "Dockerfile" ? Array(text.utf8) : nil
    }
  }

  @Test(arguments: ["\n", "\r\n"])
  func aContinuationSkipsCommentsAndEmptyLines(end: String) {
    let read = instructions(
      ["from a", "RUN one \\  ", "# note", "", "two", "USER b"].joined(separator: end))
    #expect(read.map(\.text) == ["FROM a", "RUN one two", "USER b"])
    #expect(read.map(\.lines) == [1...1, 2...5, 6...6])
  }

  @Test(arguments: [("# escape=`\n", 1), ("# note\n# escape=`\n", 2)])
  func aDirectiveCountsOnlyAtTheTop(header: String, count: Int) {
    #expect(instructions(header + "RUN a `\nb").count == count)
  }

  @Test(arguments: [("<<EOF", 2), ("cat <<-'EOF' > /a", 2), ("echo '<<EOF'", 4), ("cat <<<EOF", 4)])
  func theBodyOfAHeredocHasNoInstructions(start: String, count: Int) {
    #expect(instructions("RUN \(start)\nCOPY a b\nEOF\nUSER c").count == count)
  }

  @Test(arguments: [
    (#"["a", "b c"]"#, ["a", "b c"]), ("['a']", nil), (#"["a", 1]"#, nil), ("a b", nil),
  ])
  func onlyAListOfJSONStringsIsTheExecForm(arguments: String, words: [String]?) {
    #expect(instructions("CMD " + arguments).first?.execWords == words)
  }

  @Test(arguments: [
    ("ENV A /x y\nWORKDIR $A", "/x y"), ("ENV A=/x B=\"b c\"\nWORKDIR ${A}/$B", "/x/b c"),
    ("ARG GIVEN=no\nWORKDIR /$GIVEN", "/yes"), ("ARG TOP\nWORKDIR /$TOP", "/top"),
    ("ENV A=env\nARG A=arg\nWORKDIR /$A", "/env"), ("WORKDIR ${A:-/x}\nWORKDIR ../y", "/y"),
    ("WORKDIR /$TOP", nil), ("WORKDIR $HOME", nil), ("WORKDIR relative", nil),
  ])
  func aVariableIsResolvedOrLeavesThePathUnknown(steps: String, folder: String?) {
    let image = build("ARG TOP=top\nFROM example/own\n" + steps, arguments: ["GIVEN": "yes"])?.image
    #expect(image?.process.workingFolder == folder)
  }

  @Test(arguments: [(nil, ["a", "c"]), ("B", ["a", "b"]), ("d", [])])
  func aTargetNeedsOnlyItsOwnStages(target: String?, names: [String]) {
    let text = "FROM x AS a\nFROM a AS b\nFROM x AS c\nCOPY --from=0 /a /a"
    #expect(build(text, target: target)?.neededStages.map(\.reference) == names)
  }

  @Test(arguments: [("docker/dockerfile:1", true), ("example/frontend", false)])
  func anotherFrontendIsNotUnderstood(syntax: String, isRead: Bool) {
    #expect((build("# syntax=\(syntax)\nFROM a") != nil) == isRead)
  }

  @Test func variablesThatDoubleStayBounded() {
    let text = "FROM a\nENV A=aa\n" + String(repeating: "ENV A=$A$A\n", count: 200)
    #expect(build(text)?.image?.process.environment["A"]?.count ?? .max < 10_000)
  }

  @Test(arguments: 0..<UInt64(20))
  func anyTextGivesInstructionsInOrder(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let parts =
      [
        "\n", "\n", " ", "\\", "\"", "'", "${", "}", ":-", "<<", "E", "#", "[", "]", "*", "/", "..",
        "--from=0", "\r", "é",
      ]
      + ["FROM", "COPY", "RUN", "ENV", "ARG", "WORKDIR"].map { keyword in "\n\(keyword) " }
    let text =
      "FROM a\n" + (0..<300).compactMap { _ in parts.randomElement(using: &random) }.joined()
    let read = try #require(build(text))
    let lines = read.dockerfile.instructions.map(\.lines)
    #expect(
      zip(lines, lines.dropFirst()).allSatisfy { one, next in one.upperBound < next.lowerBound })
    #expect(read.image?.files.isEmpty == true)
  }
}
