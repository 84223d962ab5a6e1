import Builds
import FileMismatches
import Findings
import StackModel
import Testing

/// A failed step gets advice where its words or its status leave one reason.
struct BuildAdviceTests {
  private func advice(_ output: String?, status: Int = 1) throws -> String? {
    let rule = String(repeating: "-", count: 20)
    let summary = output.map { text in "------\n > [2/2] RUN a:\n0.1 \(text)\n------" } ?? ""
    let log = """
      \(summary)
      Dockerfile:2
      \(rule)
      2 | >>> RUN a
      \(rule)
      failed to solve: process "a" did not complete successfully: exit code: \(status)
      """
    let failure = try #require(FailedBuild(Array(log.utf8), source: "-"))
    return BuildDiagnosis(failure, in: WrittenProject("FROM debian\nRUN a").stack).correction?
      .action
  }

  @Test(arguments: [
    ("groupadd: GID '20' already exists", "id 20"), ("useradd: UID 1000 is not unique", "id 1000"),
    ("- a/b v1 requires ext-intl * -> it is missing from your system.", "extension intl"),
    (
      "Cannot find a Java installation on your machine matching: {languageVersion=21, a=b}",
      "JDK 21"
    ),
    (nil, "--progress plain"),
  ])
  func theAdviceNamesWhatIsNeeded(output: String?, words: String) throws {
    #expect(try advice(output)?.contains(words) == true)
  }

  @Test(arguments: [(137, true), (1, nil)])
  func onlyAKilledStepMayLackMemory(status: Int, isAdvised: Bool?) throws {
    #expect(try advice("compiling", status: status)?.contains("memory") == isAdvised)
  }

  @Test(arguments: [
    ("rust:1.67-buster", "rust:1.67-bookworm"), ("rust:1.66-buster", nil),
    ("node:16-buster-slim", "node:16-bookworm-slim"), ("node:16-slim", "node:16-bookworm-slim"),
    ("ruby:3.1-slim-buster", "ruby:3.1-slim-bookworm"),
  ])
  func onlyAPublishedTagIsOffered(base: String, successor: String?) {
    #expect(BaseImage(base).nameOnSupportedRelease == successor)
  }
}
