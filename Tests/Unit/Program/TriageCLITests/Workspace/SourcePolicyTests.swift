import Collecting
import Foundation
import Intake
import TestSupport
import Testing

@testable import TriageCLI

/// One policy decides which project lines reach a report, a ticket, a prompt or a bundle.
struct SourcePolicyTests {
  private let project: MadeProject

  private static let trace = "TypeError: no cart\n    at open (/app/local.js:1:6)"

  init() throws {
    project = try MadeProject(
      "services:\n  api:\n    image: shop:1\n    env_file: .env\n    volumes: [./api:/app, ./conf:/etc/shop]"
    )
    try project.save("api/local.js", "cart.open(marmot)\n")
    try project.save("conf/shop.conf", "aisles 12\n")
    try project.save(".env", "DB_HOST=ledger\n")
  }

  private func bundle(_ options: String...) throws -> String {
    let path = project.path + "/../bundle.tar"
    let outcome = CollectCommand.run(
      arguments: ["-f", project.path + "/compose.yaml", "-o", path] + options,
      terminal: project.terminal)
    #expect(outcome.errors.isEmpty)
    return String(decoding: try Data(contentsOf: URL(filePath: path)), as: UTF8.self)
  }

  private func access(to path: String) -> SourceFolder.Access {
    SourceFolder(project.path, SourcePolicy(nil), environment: ["HOME": project.path + "/../home"])
      .access(to: path)
  }

  @Test(arguments: ["terminal", "markdown", "html", "json", "prompt"])
  func aFrameInAnIgnoredFileIsNamedButNotQuoted(format: String) throws {
    try project.save(".gitignore", "local.js\n")
    try project.add("api", exit: 1, log: Self.trace)
    let text = project.report("--format", format)
    #expect(text.contains("local.js") && !text.contains("marmot"), "\(text)")
  }

  @Test(arguments: [("local.*\nconf/\n", false), ("", true)])
  func aBundleHasIgnoredFilesOnlyIfTheyAreMountedAsSettings(rules: String, isQuoted: Bool) throws {
    try project.save(".gitignore", rules)
    try project.save("api/local.yml", "host: walrus\n")
    try project.add("api", exit: 1, log: Self.trace)
    let text = try bundle()
    #expect(["marmot", "walrus", "aisles 12"].map(text.contains) == [isQuoted, isQuoted, true])
  }

  @Test(arguments: [("local.*\n", false), ("", true)])
  func aProjectFolderThatIsTheInputFollowsTheSameRules(rules: String, isQuoted: Bool) throws {
    try project.save(".gitignore", rules)
    try project.save("api/local.yml", "pet: walrus\n")
    try project.save("api.log", "FATAL syntax error in /app/local.yml on line 1\n")
    let text = AnalyzeCommand.run(arguments: [project.path], terminal: project.terminal).output
    #expect(text.contains("walrus") == isQuoted, "\(text)")
  }

  @Test(arguments: [("local.*\n", false), ("", true)])
  func aProposedFileDoesNotRevealTheIgnoredOneThatItReplaces(rules: String, isQuoted: Bool) throws {
    try project.save(".gitignore", rules)
    try project.save("api/local.js", "a()\nb()\nc()\nfeed(walrus)\n")
    try project.save(
      "../answer", "CAUSE: A typo.\n\napi/local.js\n```js\na()\nb()\nc()\nfeed()\n```\n")
    try project.add("api", exit: 1, log: Self.trace)
    let text = project.report("--ask", "cat '\(project.path)/../answer'")
    #expect(text.contains("walrus") == isQuoted, "\(text)")
  }

  @Test func noSourceLeavesOutFramesMessagesScriptsAndChanges() throws {
    try project.save("api/entrypoint.sh", "#!/bin/sh\nfeed /srv/walrus\n")
    try project.save("api/till.js", "log('the till is jammed', otter)\n")
    project.remembers = true
    try project.add("api", log: "listening on :8000\nGET /cart 200")
    _ = project.run()
    project.advance(by: 600)
    project.removeContainers()
    try project.save("api/local.js", "cart.open(beaver)\n", at: 190)
    try project.add("api", exit: 1, log: "ERROR the till is jammed\n" + Self.trace)
    let words = ["marmot", "beaver", "walrus", "otter"]
    let quoted = words.filter(try bundle().contains)
    #expect(quoted == words)
    #expect(words.filter(try bundle("--no-source").contains).isEmpty)
  }

  @Test func aBundleHidesUnknownValuesOfEnvFilesAndKeepsTheWiring() throws {
    let kept = ["DB_HOST=ledger", "HEAP=512m", "PEER=http://api:80/v1/a", "CACHE=/var/cache/shop"]
    let variables = kept + ["MOTTO=correct horse staple", "PET=otter"]
    try project.save(".env", variables.joined(separator: "\n") + "\nPORT=80 # web\n# PET=walrus\n")
    try project.add("api", exit: 1, variables: variables, log: "ERROR bad correct horse staple")
    let text = try bundle()
    #expect(
      (kept + ["PORT=80", "horse", "otter", "walrus"]).filter(text.contains) == kept + ["PORT=80"])
  }

  @Test(arguments: [true, false])
  func globalAndNestedRulesHoldWithAndWithoutARepository(isRepository: Bool) throws {
    if isRepository { try project.commit() }
    try project.save("../home/.config/git/ignore", "mine.py\n")
    try project.save(".gitignore", "**/conf/**/local.py\n")
    let paths = ["x/mine.py", "x/conf/local.py", "x/conf/a/b/local.py", "x/local.py"]
    for path in paths { try project.save(path, "a = 1\n") }
    #expect(
      paths.map(access) == [.withheld(.ignored), .withheld(.ignored), .withheld(.ignored), .file])
  }

  @Test func gitDecidesAboutTrackedFilesAndItsConfiguredIgnoreFile() throws {
    try project.commit()
    try project.save("../home/.gitconfig", "[core]\nexcludesFile = ~/rules\n")
    try project.save("../home/rules", "*.js\n")
    try project.save("api/new.js", "a()\n")
    #expect(["api/local.js", "api/new.js"].map(access) == [.file, .withheld(.ignored)])
  }

  @Test func anIgnoredFileInAnUntrackedFolderIsWithheldWithOldGitToo() throws {
    try project.save(".gitignore", "draft.js\n")
    try project.commit()
    for name in ["draft.js", "open.js"] { try project.save("new/" + name, "a()\n") }
    // Version 2.30 does not look into untracked folders when it lists folders.
    let old = """
      #!/bin/sh
      case "$*" in *version) echo 'git version 2.30.2' ;; *--directory) ;; *) PATH=${PATH#*:} exec git "$@" ;; esac
      """
    try project.save("../old/git", old)
    try project.shell("chmod +x ../old/git")
    let path = project.path + "/../old:" + (ProcessInfo.processInfo.environment["PATH"] ?? "")
    let folder = SourceFolder(project.path, SourcePolicy(nil), environment: ["PATH": path])
    #expect(["new/draft.js", "new/open.js"].map(folder.access) == [.withheld(.ignored), .file])
  }

  @Test(arguments: [
    "git init -q api", "git init -q .. && echo shop > ../.gitignore", "git init -q ..",
  ])
  func rulesHoldInNestedAndEnclosingRepositories(command: String) throws {
    try project.shell(command)
    try project.save("api/.gitignore", "local.js\n")
    try project.save("api/open.js", "a()\n")
    #expect(["api/local.js", "api/open.js"].map(access) == [.withheld(.ignored), .file])
  }

  @Test func aProjectBehindALinkIsRead() throws {
    try project.shell("ln -s shop ../alias")
    #expect(SourceFolder(project.path + "/../alias", SourcePolicy(nil)).isReadable("api/local.js"))
  }

  @Test(arguments: [false, true])
  func theCurrentRepositoryIsAProjectUnlessItIsAHomeFolder(isHome: Bool) throws {
    try project.shell("rm compose.yaml && git init -q .")
    let found = LocalProject.current(
      at: project.path + "/api", isHome ? ["HOME": project.path] : [:])
    #expect(found?.folder == (isHome ? nil : project.path))
  }
}
