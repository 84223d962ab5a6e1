import TestSupport
import Testing

@testable import TriageCLI

/// `--output` inside a folder that is analysed.
struct OutputFileTests {
  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    try folder.write("logs/api.log", "listening on :80\n")
    try folder.write("compose.yaml", "services:\n  api:\n    image: api:${TAG}\n")
    try folder.write(".env", "TAG=1\n")
  }

  @Test(arguments: ["logs/api.log", "compose.yaml", ".env"])
  func `A file that the run has read is kept`(name: String) throws {
    let path = folder.path + "/" + name
    let before = try CommandLineProgram.readFile(path)
    #expect(AnalyzeCommand.run(arguments: [folder.path, "-o", path]).status == 2)
    #expect(try CommandLineProgram.readFile(path) == before)
  }

  @Test(arguments: [
    (["x.pdf"], true), (["x.DOCX", "--json"], true), (["x.json", "--format", "sarif"], false),
    (["x.txt", "--format", "markdown"], false),
  ])
  func `A name that promises another format is refused`(words: [String], isRefused: Bool) {
    let arguments = [folder.path, "-o", folder.path + "/" + words[0]] + words.dropFirst()
    #expect((AnalyzeCommand.run(arguments: arguments).status == 2) == isRefused)
  }

  @Test func `The verdict and the name of the file are printed`() {
    let path = folder.path + "/ticket.md"
    let output = AnalyzeCommand.run(arguments: [folder.path, "-o", path]).output
    #expect(output.hasPrefix("HEALTHY") && output.hasSuffix("report: \(path)\n"), "\(output)")
  }

  @Test(arguments: ["md", "html", "json", "sarif", "xml", "txt"])
  func `An earlier report is replaced`(ending: String) {
    let arguments = [folder.path, "-o", folder.path + "/report." + ending]
    for _ in 1...2 { #expect(AnalyzeCommand.run(arguments: arguments).status != 2) }
  }
}
