import Interpretation
import Rules
import Testing

struct FormatTests {
  private static func library(_ format: String) -> RuleLibrary {
    let file = PatternFile(path: "a.yaml", id: "a", bytes: Array("formats:\n  - \(format)\n".utf8))
    return RuleLibrary([PatternFolder([file], isOfProject: true)])
  }

  @Test func theBuiltInExamplesHold() {
    #expect(
      !RuleIndex.builtInFormats.formats.isEmpty && RuleIndex.builtInFormats.formatProblems == [])
  }

  @Test(arguments: [("baked rye after 2", 2.0), ("burnt rye after 2", nil)])
  func aTemplateReadsOnlyItsLines(line: String, seconds: Double?) {
    let library = Self.library(
      "{match: 'baked {job} after {duration:int}', unit: s, outcome: done}")
    #expect(TextInterpreter(library.index).summary(of: line).work?.seconds == seconds)
  }

  @Test(arguments: [(#"{"page":"cart","out":{"n":503}}"#, 503), (#"{"out":{"n":503}}"#, nil)])
  func allFieldsOfAFormatMustBeThere(line: String, status: Int?) {
    let library = Self.library("fields: {path: page, status: out.n}")
    #expect(TextInterpreter(library.index).summary(of: line).work?.status == status)
  }

  @Test(arguments: [("rye", 0), ("wheat", 1)]) func aWrongExampleIsAProblem(job: String, count: Int)
  {
    let example = "{line: baked rye, gives: {job: \(job)}}"
    let library = Self.library("{match: 'baked {job}', outcome: done, examples: [\(example)]}")
    #expect(library.index.formatProblems.count == count)
  }

  @Test(arguments: ["match: 'baked {bread}'", "unit: ms", "{match: baked, unit: days}"])
  func aFormatWithAMistakeIsReportedAndNotUsed(format: String) {
    let library = Self.library(format)
    #expect(library.problems.count == 1 && library.index.formats.isEmpty)
  }
}
