import Testing

/// A server that was recreated onto a new volume works, and may have lost its data.
struct AddedDataMountTests {
  private static let dataFolder = "/var/lib/postgresql/data"

  private func deploy(mountingAt target: String, in project: MadeProject) throws -> String {
    project.advance(by: 300)
    project.removeContainers()
    let compose = """
      services:
        db:
          image: postgres:16
          volumes:
            - store:\(target)
      volumes: {store: {}}

      """
    try project.save("compose.yaml", compose, at: 197)
    try project.add(
      "db", image: "postgres:16",
      mount: #"{"Type":"volume","Name":"shop_store","Destination":"\#(target)","RW":true}"#,
      log: "LOG:  database system is ready to accept connections")
    return project.report()
  }

  @Test(arguments: [dataFolder, "/backups"])
  func onlyANewMountOnTheDataFolderIsARisk(target: String) throws {
    let project = try MadeProject("")
    project.remembers = true
    _ = try deploy(mountingAt: "/data", in: project)
    let report = try deploy(mountingAt: target, in: project)
    #expect(report.contains("data-mount-added") == (target == Self.dataFolder), "\(report)")
  }
}
