import ComposeFile
import FileMismatches
import StackModel
import Testing

/// A file that Compose refuses gets an edit only where no setting and no data can be lost by it.
struct RefusalEditsTests {
  private func edits(of project: WrittenProject) throws -> RefusalEdits {
    RefusalEdits(project.stack.project, readFile: try #require(project.stack.files.readFile))
  }

  @Test(arguments: [
    ("user: a\n    user: a", ""), ("user: a\n    user: b", nil),
    ("restrat: always", "restart: always"),
    (" user: a", "user: a"), ("environment:\n    - MODE: 'a'", "- MODE=a"),
    ("environment:\n    - MODE: 'a #b'", nil), ("user:a\n    init: true", "user: a"),
  ])
  func aMistakeOfTheTextIsCorrected(settings: String, edit: String?) throws {
    let project = WrittenProject("FROM a", settings: settings)
    let warning = try #require(project.stack.project.warnings.first)
    #expect(project.addedLines(of: try edits(of: project).correction(of: warning)) == edit)
  }

  @Test(arguments: [("", "volumes:\nfiles:"), ("\nvolumes:\n  uploads:", nil)])
  func aVolumeIsDeclaredUnlessAnotherMayHoldItsData(declared: String, edit: String?) throws {
    let project = WrittenProject("FROM a", settings: "volumes: [files:/files]" + declared)
    #expect(project.addedLines(of: try edits(of: project).declaration(below: "volumes")) == edit)
  }
}
