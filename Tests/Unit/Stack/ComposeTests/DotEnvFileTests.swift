@testable import ComposeFile
import Testing

struct DotEnvFileTests {
  private func read(_ text: String, format: DotEnvFile.Format = .quoted) -> DotEnvFile {
    DotEnvFile(
      Array(text.utf8), file: ".env", scope: VariableScope(shell: ["SHELL": "sh"]), format: format)
  }

  @Test(
    arguments: [
      ("A=1", "1"), ("A=", ""), ("A =  1 ", "1"), ("export A=1", "1"), ("A: 1", "1"),
      ("A=1 # why", "1"), ("A=1#2", "1#2"), ("A=#x", "#x"), ("A= # x", "# x"),
      ("A=a\t# x", "a\t# x"), ("A=1\nA=2\nB=$A\nA=$B", "2"),
      ("A='a # $SHELL'", "a # $SHELL"), ("A=\"a # $SHELL\"", "a # sh"),
      ("A=\"a\\nb\\\"\\$X\"", "a\nb\"$X"), ("A=\"two\nlines\"", "two\nlines"),
      ("A=$SHELL/x", "sh/x"), ("A=${NO:-d}", "d"), ("A=x=y", "x=y"), ("A=1\r\n", "1"),
      ("\u{FEFF}A=1", "1"), ("A=first\nA=last", "last"), ("B=b\nA=$B", "b"),
      ("SHELL=x\nA=$SHELL", "sh"),
      ("A='open", "'open"), ("A='it\\'s'", "it's"), ("A='a\\b'", "a\\b"),
      ("A=\"a\\0101\\q\"", "aA\\q"), ("SHELL\nA=1", "1"),
    ])
  func valuesAreReadAsComposeReadsThem(text: String, expected: String) {
    #expect(read(text).variables.last { $0.name == "A" }?.value == expected)
  }

  @Test func aNameAloneIsTakenFromTheShell() {
    #expect(read("SHELL").variables.first?.value == "sh")
    #expect(read("OTHER").variables.first?.value == nil)
  }

  @Test func rawFilesKeepQuotesAndDollars() {
    #expect(read("A=\"$SHELL\" # x\r\n", format: .raw).variables.first?.value == "\"$SHELL\" # x")
  }

  @Test(arguments: ["1X", "A.B", "A-B", "A[0]"])
  func namesMayHaveMoreThanLetters(name: String) {
    #expect(read("\(name)=v").variables.map(\.name) == [name])
    #expect(read("\(name)=v").warnings == [])
  }

  @Test(arguments: ["no setting", "A B=1", "A=\"open", "Ä!=1"])
  func whatComposeRejectsIsReported(line: String) {
    #expect(read(line).warnings.map(\.kind) == [.wrongValue])
  }

  @Test func linesAreCountedOverQuotedLines() {
    let file = read("# c\nA=\"1\n2\"\n\nB=3\n!X=no\nnothing here\n")
    #expect(file.variables.map(\.origin.line) == [2, 5])
    #expect(file.warnings.map(\.line) == [6, 7])
  }
}
