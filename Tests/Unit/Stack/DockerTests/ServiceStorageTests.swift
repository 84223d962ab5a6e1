@testable import StackModel
import Docker
import Testing

struct ServiceStorageTests {
  private static func mount(
    _ target: String, image: String, environment: [String] = [], owner: UInt32 = 0,
    entries: [FileStatus]? = nil
  ) -> DeployedService.Mount {
    var container = ContainerInspection()
    (container.image, container.environment) = (image, environment)
    var check = ContainerCheck(container: container.name)
    check.user = ProcessUser(uid: 0, gid: 0)
    check.workers = [ProcessUser(uid: 0, gid: 0), ProcessUser(uid: 33, gid: 33)]
    var folder = PathCheck()
    folder.status = FileStatus(isFolder: true, uid: owner, gid: owner, mode: 0o755)
    folder.entries = entries
    check.paths[target] = folder
    return ServiceStorage(nil, container, check: check)
      .described(DeployedService.Mount(source: "./x", target: target, isReadOnly: false))
  }

  @Test(
    arguments: [
      ("nextcloud:30", "/var/www/html", [], "www-data"),
      ("lscr.io/linuxserver/nextcloud", "/data", [], "911"),
      ("lscr.io/linuxserver/nextcloud", "/data", ["PUID=1500", "PGID=100"], "1500:100"),
      ("postgres:16", "/var/lib/postgresql/data", ["PUID=1500"], "postgres"),
      ("shop", "/uploads", [], "33:33"),
    ] as [(String, String, [String], String)])
  func theWriterDependsOnTheImage(image: String, path: String, variables: [String], user: String) {
    #expect(Self.mount(path, image: image, environment: variables).writer == user)
  }

  @Test func aWorkerDoesNotGetTheFolderOfAnotherUser() {
    #expect(Self.mount("/db", image: "shop", owner: 999).writer == nil)
  }

  @Test(
    arguments: [(0, true, true), (0, false, false), (1000, true, false)] as [(UInt32, Bool, Bool)])
  func aFolderThatTheEngineCreatedIsData(owner: UInt32, isEmpty: Bool, isData: Bool) {
    let file = FileStatus(isFolder: false, uid: owner, gid: owner, mode: 0o644)
    let mount = Self.mount("/out", image: "shop", owner: owner, entries: isEmpty ? [] : [file])
    #expect((mount.contents == .data) == isData)
  }
}
