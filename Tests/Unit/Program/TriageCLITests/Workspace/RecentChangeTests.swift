import Foundation
import Testing

/// The report names what changed before a service began to fail.
struct RecentChangeTests {
  private static let compose = """
    services:
      api:
        image: shop:1
        volumes: ['./shop.conf:/etc/shop.conf']
      cache:
        image: shop:1

    """

  /// A project whose service has crashed; its configuration was `workers = 2` before.
  private static func project(isCommitted: Bool = true, exit: Int? = 1) throws -> MadeProject {
    let project = try MadeProject(compose)
    try project.save("shop.conf", "workers = 2\npassword = Kx93hiddenPw\n")
    if isCommitted { try project.commit() }
    try project.add("api", exit: exit, log: exit == nil ? "listening on :80" : "FATAL: giving up")
    try project.add("cache")
    return project
  }

  private static func edit(_ project: MadeProject, at second: Int = 197) throws {
    try project.save("shop.conf", "workers = 0\npassword = Kx93hiddenPw\n", at: second)
  }

  @Test func aSavedFileIsNamedWithoutGit() throws {
    let project = try Self.project(isCommitted: false)
    try Self.edit(project)
    #expect(project.report().contains("changed: shop.conf, saved "))
  }

  @Test(arguments: [("sha256:aa", "container"), ("sha256:bb", "image")])
  func aFreshImageIsNewOnlyIfTheLastContainerHadAnother(before: String, kind: String) throws {
    let project = try Self.project(isCommitted: false)
    try project.answer(
      "events",
      """
      {"Type":"container","Action":"destroy","time":"\(project.time(199))","Actor":{"ID":"old",\
      "Attributes":{"image":"shop:1","name":"shop-api-1","com.docker.compose.image":"\(before)",\
      "com.docker.compose.project":"shop","com.docker.compose.service":"api"}}}

      """)
    #expect(try project.json("changes").first?["kind"] as? String == kind)
  }

  @Test(arguments: [("[cache]", "cache.conf"), ("[]", "app.py")])
  func theLaterFileOfAServerIsNamed(needed: String, file: String) throws {
    let project = try MadeProject(
      """
      services:
        api: {image: 'shop:1', depends_on: \(needed), volumes: ['./app.py:/app.py']}
        cache: {image: 'shop:1', volumes: ['./cache.conf:/cache.conf']}
      """)
    try project.save("app.py", "serve()\n", at: 100)
    try project.save("cache.conf", "size 0\n", at: 197)
    try project.add("api", exit: 1, log: "FATAL: giving up")
    try project.add("cache")
    #expect(try project.json("changes").map { $0["name"] as? String } == [file])
  }

  @Test func filesOfOneAgeAreNoChange() throws {
    #expect(try Self.project(isCommitted: false).json("changes").isEmpty)
  }

  @Test func aFileSavedAfterTheFailureIsNoChange() throws {
    let project = try Self.project()
    try Self.edit(project, at: 300)
    #expect(try project.json("changes").isEmpty)
  }

  @Test func aWorkingServiceHasNoChanges() throws {
    let project = try Self.project(exit: nil)
    try Self.edit(project)
    #expect(try project.json("changes").isEmpty)
  }

  @Test(arguments: [(false, "; not committed"), (true, "; commit ")])
  func gitGivesTheChangedLines(isCommitted: Bool, origin: String) throws {
    let project = try Self.project()
    try Self.edit(project)
    if isCommitted { try project.commit() }
    let report = project.report()
    #expect(report.contains("1 - workers = 2\n  1 + workers = 0\n"), "\(report)")
    #expect(report.contains(origin))
  }

  @Test func aChangedSecretIsHiddenInBothVersions() throws {
    let project = try Self.project()
    try project.save("shop.conf", "workers = 2\npassword = Zq41hiddenPw\n", at: 197)
    let report = project.report("--json")
    #expect(report.contains("password = <") && !report.contains("hiddenPw"))
  }

  @Test(arguments: [("  api:\n", true), ("  cache:\n", false)])
  func onlyTheServicesOwnSettingsCount(service: String, isShown: Bool) throws {
    let project = try Self.project()
    let text = Self.compose.replacing(service, with: service + "    read_only: true\n")
    try project.save("compose.yaml", text, at: 190)
    #expect(project.report().contains("+ read_only: true") == isShown)
  }

  @Test func theTargetOfALinkIsNoFormerText() throws {
    let project = try Self.project(isCommitted: false)
    try Self.edit(project)
    try project.shell("mv shop.conf real.conf && ln -s real.conf shop.conf")
    try project.commit()
    #expect(!project.report().contains("- real.conf"))
  }

  @Test(arguments: [("filter=x diff=x", false), ("diff=x", true)])
  func noProgramThatTheRepositoryConfiguresRuns(attributes: String, isCompared: Bool) throws {
    let project = try Self.project()
    let keys = [
      "core.fsmonitor", "core.pager", "diff.external", "filter.x.clean", "diff.x.textconv",
    ]
    for key in keys { try project.shell("git config \(key) 'touch \(project.path)/ran; cat'") }
    try project.save(".gitattributes", "* \(attributes)\n")
    try Self.edit(project)
    #expect(project.report().contains("+ workers = 0") == isCompared)
    #expect(!FileManager.default.fileExists(atPath: project.path + "/ran"))
  }
}
