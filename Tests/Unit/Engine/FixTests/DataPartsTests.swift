import Foundation
import TestSupport
import Testing

@testable import Docker
@testable import Fixing

/// Which files a snapshot holds, and so which ones a restore replaces.
struct DataPartsTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private var surroundings: DataParts.Surroundings {
    DataParts.Surroundings(projectPaths: [
      folder.url.resolvingSymlinksInPath().appending(path: "shop").path()
    ])
  }

  /// Mounts as Compose writes them; a source that begins with a dot is in the folder `shop`.
  private func container(_ mounts: String...) -> ContainerInspection {
    var container = ContainerInspection()
    container.mounts = mounts.map { mount in
      let words = mount.split(separator: ":").map(String.init)
      let isBind = words[0].hasPrefix(".")
      return ContainerMount(
        type: isBind ? "bind" : "volume", name: isBind ? nil : words[0],
        source: folder.path + "/shop" + words[0].dropFirst(), destination: words[1],
        isWritable: words.last != "ro")
    }
    return container
  }

  private func writeDatabase(_ path: String, journalFormat: String = "\u{1}") throws {
    let header = "SQLite format 3\0\u{10}\0" + journalFormat
    try folder.write("shop/" + path, header + String(repeating: "\0", count: 512 - 19))
  }

  @Test(arguments: [
    ("wal:/wal", true), ("logs:/var/log/mysql", true), ("./old:/backups", true),
    ("wal:/wal:ro", false), (".:/project", false),
  ])
  func aServerHasAllWritableMountsButTheProject(mount: String, isPart: Bool) throws {
    try folder.write("shop/compose.yaml", "")
    let data = DataParts(of: container("db:/data", mount), dataPaths: ["/data"], surroundings)
    #expect(data.parts.count == (isPart ? 2 : 1) && data.obstacles.isEmpty)
  }

  @Test func aRestoreNeverReplacesTheProjectFolder() throws {
    try folder.write("shop/compose.yaml", "")
    let data = DataParts(of: container(".:/data"), dataPaths: ["/data"], surroundings)
    #expect(data.parts.isEmpty && !data.obstacles.isEmpty)
  }

  @Test(arguments: [("/data/wal", true), ("/tmp", false)])
  func dataOnATmpfsIsAnObstacle(tmpfs: String, isObstacle: Bool) {
    var server = container("db:/data")
    server.tmpfsPaths = [tmpfs]
    let data = DataParts(of: server, dataPaths: ["/data", "/data/wal"], surroundings)
    #expect(data.obstacles.isEmpty != isObstacle)
  }

  @Test(arguments: [
    ("mail:/var/mail-archive", true), ("./documents:/srv/cache", true),
    ("./state.json:/etc/state.json", true), (".:/data", false),
  ])
  func theNameOfAMountDecidesNothing(mount: String, isPart: Bool) throws {
    for name in ["documents/a.png", "state.json"] { try folder.write("shop/" + name, "x") }
    #expect(DataParts(of: container(mount), surroundings).parts.isEmpty != isPart)
  }

  @Test(arguments: [
    ("/var/run/docker.sock", 0, 0), ("/etc/localtime", 0, 0), ("/var/log", 0, 1),
    ("/var/log/shop", 1, 0), ("/run/media/disk", 1, 0),
  ])
  func aRestoreNeverReplacesTheSystemOfTheHost(source: String, parts: Int, gaps: Int) {
    var application = container("./x:/x")
    application.mounts[0].source = source
    let data = DataParts(of: application, surroundings)
    #expect(data.parts.count == parts && data.gaps.count == gaps)
  }

  @Test(arguments: [(#", "VolumeOptions": {"Subpath": "./api/"}"#, "api"), ("", "")])
  func onlyTheMountedFolderOfAVolumeIsAPart(options: String, subpath: String) throws {
    let json = """
      [{"Id": "a", "State": {"Status": "running"},
        "HostConfig": {"Mounts": [{"Target": "/data/"\(options)}]},
        "Mounts": [{"Type": "volume", "Name": "shared", "Destination": "/data", "RW": true}]}]
      """
    let application = try #require(try ContainerInspection.list(json: Array(json.utf8)).first)
    #expect(DataParts(of: application, surroundings).parts.map(\.subpath) == [subpath])
  }

  @Test(arguments: [("./files/new:/new", 1), ("./files-new:/new", 2)])
  func aFolderInsideAnotherPartIsCopiedOnce(mount: String, count: Int) {
    let data = DataParts(of: container("./files:/files", mount), surroundings)
    #expect(data.parts.outermost.count == count)
  }

  @Test func aDatabaseBesideTheCodeIsFoundByItsContent() throws {
    try writeDatabase("var/orders")
    try folder.write("shop/Thumbs.db", String(repeating: "x", count: 512))
    let parts = DataParts(of: container(".:/app"), surroundings).parts
    #expect(parts.map(\.subpath) == ["", "-wal", "-shm", "-journal"].map { "var/orders" + $0 })
  }

  @Test(arguments: [("\u{1}", false), ("\u{2}", true)])
  func aDatabaseThatIsMountedAloneMustHaveNoWriteAheadLog(format: String, isObstacle: Bool) throws {
    try writeDatabase("app.db", journalFormat: format)
    let data = DataParts(of: container("./app.db:/app.db"), surroundings)
    #expect(data.parts.map(\.subpath) == (isObstacle ? [] : ["app.db"]))
    #expect(data.gaps.isEmpty != isObstacle)
  }

  @Test(arguments: [(["shop_db"], true), ([], false)])
  func aServiceWithoutAContainerStillHasItsVolume(volumes: [String], hasData: Bool) throws {
    let json = #"""
      {"name": "shop", "volumes": {"db": {"name": "shop_db"}},
       "services": {"api": {"volumes": [{"type": "volume", "source": "db", "target": "/data"}]}}}
      """#
    let configuration = try JSONDecoder().decode(ComposeConfiguration.self, from: Data(json.utf8))
    let container = configuration.container(of: "api", existingVolumes: Set(volumes))
    #expect(container?.mounts.map(\.identity) == (hasData ? volumes : nil))
  }
}
