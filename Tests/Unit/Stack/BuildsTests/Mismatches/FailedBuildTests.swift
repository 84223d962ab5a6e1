import Findings
import Testing
import YAML

@testable import FileMismatches

/// A failed build is led to its error, its instruction and, where that is certain, its edit.
struct FailedBuildTests {
  private static let output = """
    #7 [api 2/2] RUN make
    #7 0.10 a.c:1:10: fatal error: zlib.h: No such file or directory
    #7 0.11 make: *** [a.o] Error 1
    ------
     > [api 2/2] RUN make:
    0.11 make: *** [a.o] Error 1
    ------
    Dockerfile:2
    --------------------
       2 | >>> RUN make
    --------------------
    target api: failed to solve: process "/bin/sh -c make" did not complete successfully: exit code: 2

    """

  @Test func theErrorMayStandBeforeTheSummary() {
    let error = FailedBuild(Array(Self.output.utf8), source: "-")?.error
    #expect(
      error?.text == "a.c:1:10: fatal error: zlib.h: No such file or directory" && error?.line == 2)
  }

  @Test(arguments: ["Attaching to api-1", "#1 [internal] load build definition"])
  func aLaterBuildOrStartEndsTheFailure(line: String) {
    #expect(FailedBuild(Array((Self.output + line).utf8), source: "-") == nil)
  }

  @Test(arguments: [
    ("FROM debian\nRUN make", "api"), ("FROM debian\nRUN ninja", nil),
    ("FROM debian\nCOPY . .\nRUN make", nil),
  ])
  func theStepMustStandAtItsLine(dockerfile: String, service: String?) throws {
    let failure = try #require(FailedBuild(Array(Self.output.utf8), source: "-"))
    #expect(BuildDiagnosis(failure, in: WrittenProject(dockerfile).stack).service == service)
  }

  @Test(arguments: [
    (
      "python:3.13-slim", "pip install .", "Error: pg_config executable not found.",
      "RUN apt-get update && apt-get install -y build-essential libpq-dev"
    ),
    (
      "debian", "apt-get install -y jq", "E: Unable to locate package jq",
      "RUN apt-get update && apt-get install -y jq"
    ),
    (
      "debian\nRUN apt-get update", "apt-get install -y jqq", "E: Unable to locate package jqq", nil
    ),
    (
      "debian\nRUN apt-get update", "apt-get install netcat",
      "E: Package 'netcat' has no installation candidate", "RUN apt-get install netcat-openbsd"
    ),
    ("debian", "apt install jq", "Do you want to continue? [Y/n] Abort.", "RUN apt install -y jq"),
    (
      "debian\nUSER app", "apt-get update", "E: List directory is missing. (13: Permission denied)",
      "USER root\nUSER app"
    ),
    ("alpine", "apt-get update", "/bin/sh: apt-get: not found", nil),
    ("node:22\nRUN npm ci --omit=dev", "npm run build", "sh: 1: tsc: not found", "RUN npm ci"),
    (
      "node:22\nENV NODE_ENV=production\nRUN npm ci", "npm run build", "sh: 1: tsc: not found",
      "RUN npm ci --include=dev"
    ),
    ("node:22\nRUN npm ci\nENV NODE_ENV=production", "npm run build", "sh: 1: tsc: not found", nil),
    (
      "node:16-buster-slim", "npm run build",
      #"For Next.js, Node.js version ">=20.9.0" is required."#, "FROM node:20-bookworm-slim"
    ),
    (
      "node:22", "yarn",
      #"The engine "node" is incompatible with this module. Expected version ">=14 <17""#, nil
    ),
    (
      "golang:1.21-alpine3.18", "go build", "go: go.mod requires go >= 1.24.1 (running go 1.21.0)",
      "FROM golang:1.24-alpine"
    ),
    (
      "golang:1.21@sha256:ab", "go build", "go: go.mod requires go >= 1.24.1 (running go 1.21.0)",
      nil
    ),
    (
      "eclipse-temurin:17-jdk", "./mvnw package", "[ERROR] error: release version 21 not supported",
      "FROM eclipse-temurin:21-jdk"
    ),
  ])
  func aFailedRunGetsItsEdit(base: String, command: String, output: String, edit: String?) {
    #expect(
      WrittenProject("FROM \(base)\nRUN \(command)").edit(after: "RUN " + command, prints: output)
        == edit)
  }

  @Test(arguments: [("", true), ("WORKDIR /other\n", false)])
  func aLaterCopyToTheSamePlaceIsMovedUp(between: String, isMoved: Bool) {
    let project = WrittenProject(
      "FROM python\nRUN pip install -r list.txt\n\(between)COPY . .", files: ["list.txt": ""])
    let edit = project.edit(
      after: "RUN pip install -r list.txt",
      prints: "[Errno 2] No such file or directory: 'list.txt'")
    #expect(edit != nil && (edit == "COPY list.txt /list.txt") != isMoved)
  }

  @Test(arguments: [
    ("COPY main.py .", true), ("COPY notes.md .", true), ("COPY ../shared .", true),
    ("COPY src . # all", true), ("COYP src .", true),
    ("COPY src .", false), ("COPY *.lock ./", false), ("COPY $FILE .", false),
    ("COPY vendor/a .", false),
    ("ADD https://example.test/a .", false), ("COPY <<E /a\ntext\nE", false),
    ("COPY gone .\nFROM debian", false),
    ("COPY --from=other /a .", false),
  ])
  func theFilesAloneProveOnlyWhatMustFail(step: String, mustFail: Bool) {
    let project = WrittenProject(
      "FROM debian\n" + step, files: ["src/main.py": "", "notes.md": "", ".dockerignore": "*.md"])
    #expect((ProvenMismatches(of: "api", in: project.stack).ofBuild != nil) == mustFail)
  }

  @Test(arguments: [
    ("CMD ['a', 'b']", true), (#"CMD ["a b"]"#, true), ("CMD [ -f a ] && b", false),
    ("ENTRYPOINT [\"sh\", \"-c\"]\nCMD [\"a b\"]", false),
  ])
  func aStartCommandIsMalformedOnlyIfNoShellReadsIt(command: String, mustFail: Bool) {
    #expect(
      (ProvenMismatches(of: "api", in: WrittenProject("FROM debian\n" + command).stack).ofStart
        != nil) == mustFail)
  }
}
