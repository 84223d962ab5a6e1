import Redaction
@testable import TriageCLI
import TestSupport
import Testing

/// A report keeps paths readable, and its input intact.
struct OwnStackTests {
  @Test(arguments: [("/srv/store/", true), ("Zq9v/store/", false)])
  func aLongPathIsNoKey(front: String, isShown: Bool) {
    let name = front + "vector73f8bf64node/fKGmqw3I7WTZ/segments/objects/length"
    var redactor = Redactor()
    #expect((redactor.redact(name) == name) == isShown)
  }

  @Test(arguments: [("./a.log", Int32(2)), ("report.txt", 0)])
  func theReportDoesNotOverwriteItsInput(output: String, status: Int32) throws {
    let folder = try TemporaryFolder()
    try folder.write("a.log", "hello\n")
    let (input, output) = (folder.path + "/a.log", folder.path + "/" + output)
    try withExtendedLifetime(folder) {
      #expect(AnalyzeCommand.run(arguments: [input, "-o", output]).status == status)
      let kept = try CommandLineProgram.readFile(input)
      #expect(kept == Array("hello\n".utf8))
    }
  }
}
