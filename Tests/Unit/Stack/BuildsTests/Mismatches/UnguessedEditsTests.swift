import FileMismatches
import Findings
import StackModel
import Testing

/// The failures of a fresh clone get their edit, and no edit rests on a guess.
struct UnguessedEditsTests {
  private static let install = "RUN apt-get update && apt-get install -y netcat libasound2"

  @Test(arguments: [
    ("python:3.8.1-slim-buster", "python:3.8-slim-bookworm"), ("node:16.3", "node:16-bookworm"),
    ("debian:10-slim", "debian:bookworm-slim"), ("python:3.6-slim", nil), ("node:17", nil),
    ("python:3.9@sha256:ab", nil),
  ])
  func aRetiredImageMovesWithItsPackages(base: String, successor: String?) {
    let edit = WrittenProject("FROM \(base)\n\(Self.install)").edit(
      after: Self.install,
      prints:
        "E: The repository 'http://mirror.test/debian buster Release' does not have a Release file."
    )
    let renamed = Self.install.replacing("netcat", with: "netcat-openbsd")
    #expect(edit == successor.map { name in "FROM \(name)\n\(renamed)" })
  }

  @Test(arguments: [("", true), ("Temporary failure resolving 'mirror.test'\n0.2 ", false)])
  func noNetworkIsNoRenamedPackage(before: String, isEdited: Bool) {
    let edit = WrittenProject("FROM debian\n" + Self.install).edit(
      after: Self.install, prints: before + "E: Unable to locate package netcat")
    #expect((edit != nil) == isEdited)
  }

  @Test(arguments: [("$DEPS", true), ("jq", false)])
  func aPackageInAnInstalledVariableIsRenamed(installed: String, isRenamed: Bool) {
    let step = "RUN DEPS='git netcat' && apt-get update && apt-get install " + installed
    let edit = WrittenProject("FROM debian:10\n" + step).edit(
      after: step,
      prints: "E: The repository 'http://mirror.test buster Release' no longer has a Release file.")
    #expect(edit?.contains("netcat-openbsd") == isRenamed)
  }

  @Test func aNewerRuntimeKeepsThePinnedRelease() {
    let edit = WrittenProject("FROM python:3.11-slim-bookworm\nRUN pip install .").edit(
      after: "RUN pip install .",
      prints: "Package 'a' requires a different Python: 3.11.2 not in '>=3.12'")
    #expect(edit == "FROM python:3.12-slim-bookworm")
  }

  @Test(arguments: [
    ("a.js", "RUN npm install"), ("yarn.lock", nil),
    ("package-lock.json", "COPY package-lock.json /package-lock.json"),
  ])
  func anInstallationIsLoosenedOnlyWithoutAnyLockFile(file: String, edit: String?) {
    let project = WrittenProject(
      "FROM node:22\nCOPY package.json .\nRUN npm ci", files: ["package.json": "{}", file: ""])
    #expect(
      project.edit(
        after: "RUN npm ci",
        prints: "npm error The `npm ci` command can only install with an existing package-lock.json"
      ) == edit)
  }

  @Test func aStaleLockFileGetsItsCommand() {
    let project = WrittenProject(
      "FROM python\nCOPY api .", files: ["api/pyproject.toml": "", "api/uv.lock": ""])
    let command = project.mismatch(afterError: "The lockfile at `uv.lock` needs to be updated")?
      .correction?.command
    #expect(command?.words == ["uv", "lock"] && command?.folder == "api")
  }

  @Test func aTemplateIsMeantAndAFixtureIsNot() {
    let project = WrittenProject(
      "FROM debian\nCOPY site.yaml .", files: ["tests/site.yaml": "", "site.example.yaml": ""])
    let correction = ProvenMismatches(of: "api", in: project.stack).ofBuild?.correction
    #expect(
      correction?.files == [:] && correction?.action.contains("from site.example.yaml") == true)
  }

  @Test(arguments: ["sh: 1: pandoc: not found", "libXrender.so.1: cannot open shared object file"])
  func anUnknownPackageKeepsItsPlace(error: String) {
    let mismatch = WrittenProject("FROM example/own").mismatch(afterError: error)
    #expect(mismatch?.place?.location == "Dockerfile:1" && mismatch?.correction?.files == [:])
  }

  @Test func aModuleOfTheCommandIsNoPackage() {
    let project = WrittenProject(
      "FROM python\nCOPY . .\nCMD gunicorn main:app", files: ["shop.py": ""])
    #expect(project.mismatch(afterError: "No module named 'main'")?.place?.marked == "main:app")
  }

  @Test(arguments: [
    ("FROM scratch\nARG TARGETARCH\nCOPY ${TARGETARCH:-x86}/a /", "."),
    (
      "FROM scratch AS a\nCOPY gone /\nFROM scratch\nCOPY --from=a b /",
      "{additional_contexts: {a: ./a}}"
    ),
  ])
  func whatTheBuilderProvidesIsNotMissing(dockerfile: String, build: String) {
    let project = WrittenProject(
      dockerfile, files: ["compose.yaml": "services: {api: {build: \(build)}}"])
    #expect(ProvenMismatches(of: "api", in: project.stack).ofBuild == nil)
  }
}
