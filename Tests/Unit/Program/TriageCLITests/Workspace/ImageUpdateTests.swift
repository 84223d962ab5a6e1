import Testing

/// `cache` has worked with Redis 7.2.5, and crashes with the next image behind its tag.
struct ImageUpdateTests {
  private static let volume = #"{"Type":"volume","Name":"v","Destination":"/data","RW":true}"#

  private func report(mount: String = "", isFormerGone: Bool = false, error: String = "giving up")
    throws -> String
  {
    let project = try MadeProject("services:\n  cache:\n    image: own/redis")
    project.remembers = true
    try project.add(
      "cache", image: "own/redis", mount: mount, variables: ["REDIS_VERSION=7.2.5"],
      log: #"10.0.0.1 - - "GET /items HTTP/1.1" 200 15"#)
    _ = project.report()
    let images = [("bb", 100, "8.0.1"), ("aa", 10, "7.2.5")].prefix(isFormerGone ? 1 : 2).map {
      id, second, version in
      """
      {"Id":"sha256:\(id)","Created":"\(project.time(second))","Config":{"Env":["REDIS_VERSION=\(version)"]},
      "Metadata":{"LastTagTime":"\(project.time(second + 50))"}}
      """
    }
    try project.answer("image", "[\(images.joined(separator: ","))]")
    project.imageID = "sha256:bb"
    project.removeContainers()
    try project.add(
      "cache", image: "own/redis", exit: 1, mount: mount, variables: ["REDIS_VERSION=8.0.1"],
      log: error)
    return project.report()
  }

  @Test func theHeadlineHasBothVersions() throws {
    let report = try report()
    #expect(
      report.hasPrefix("FAULTY  cache has crashed since its update from 7.2.5 to 8.0.1"),
      "\(report)")
    #expect(report.contains("The image arrived "))
  }

  @Test(arguments: [true, false]) func theFormerImageIsOfferedOnlyIfItExists(isGone: Bool) throws {
    let report = try report(isFormerGone: isGone)
    #expect(report.contains("image: sha256:aa") != isGone && report.contains("7.2.5"), "\(report)")
  }

  @Test func aServiceWithDataLearnsWhatASafeWayBackNeeds() throws {
    let report = try report(mount: Self.volume)
    #expect(report.contains("needs a backup") && !report.contains("sha256:aa"), "\(report)")
  }

  @Test func aFullDiskIsNotBlamedOnTheUpdate() throws {
    let report = try report(error: "FATAL write /data/a: No space left on device")
    #expect(!report.contains("8.0.1"), "\(report)")
  }
}
