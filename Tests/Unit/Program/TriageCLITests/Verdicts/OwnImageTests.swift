import Testing

/// What inspect says of a container that the user built or mounts his code into.
struct OwnImageTests {
  @Test(arguments: ["redis-demo", "shop"])
  func theProjectsNameDoesNotMakeAClientTheServer(project: String) throws {
    var stack = MadeStack()
    stack.add("cache", image: "redis:7", project: project)
    stack.add("app", image: "\(project)-app", project: project)
    stack.log(
      "app", at: 5, "ResponseError: OOM command not allowed when used memory > 'maxmemory'.")
    let report = try stack.report("--json")
    #expect(report.contains("exec -T cache redis-cli"))
    #expect(!report.contains("exec -T app redis-cli"))
  }

  @Test(arguments: [("Listening on :80", false), ("Error: Cannot find module 'express'", true)])
  func aMountOverTheWorkingFolderIsNoFaultByItself(line: String, isNamed: Bool) throws {
    var stack = MadeStack()
    stack.add("app", exit: isNamed ? 1 : nil, mounting: "/app")
    stack.log("app", at: 1, line)
    #expect(try stack.report().contains("hides files of the image") == isNamed)
  }

  @Test(arguments: [("/etc/app.conf", true), ("/etc/other.conf", false)])
  func aMountedFolderInPlaceOfAFileIsConfirmed(mount: String, isConfirmed: Bool) throws {
    var stack = MadeStack()
    stack.add("app", exit: 1, mounting: mount)
    stack.log("app", at: 1, "IsADirectoryError: [Errno 21] Is a directory: '/etc/app.conf'")
    #expect(
      try stack.report("--json").contains("is mounted where the program expects a file")
        == isConfirmed)
  }
}
