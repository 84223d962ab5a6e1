import Remedies
import Testing

struct ContainerChangesTests {
  @Test(arguments: [
    "/app/shop.db", "/tmp/topics/orders-0/00000000.log", "/etc/letsencrypt/live/key.pem",
    "/app/cache/uploads.zip", "/work/Main.java", "/app/server.log", "/var/log/app/payments",
  ])
  func aFileIsDataWhereverItLies(path: String) {
    #expect(ContainerChanges("A \(path)").possibleData(beside: []) == [path])
  }

  @Test(arguments: [
    "A /app/__pycache__/a.pyc", "A /work/a.class\nA /work/a_jsp.java", "A /run/app.pid",
    "C /etc/passwd-",
    "D /app/gone", "A /conf\nA /conf/a.conf", "A /sbin\nA /sbin/docker-init",
  ])
  func whatIsWrittenAgainOrMountedIsNoData(diff: String) {
    #expect(ContainerChanges(diff).possibleData(beside: ["/conf/a.conf"]) == [])
  }

  @Test func nothingInTheDataFolderOfAProductIsDisposable() {
    let changes = ContainerChanges("A /var/cache/store/write.log")
    #expect(changes.possibleData(beside: [], dataFolder: "/var/cache/store").count == 1)
  }

  @Test(arguments: [
    ("/etc/server.conf.py", true, true), ("/etc/server.conf.py", false, false),
    ("/tmp/view-cache/1f3a", false, true), ("/app/cache/uploads.zip", true, false),
    ("/app/orders.json", true, false), ("/etc/ssh/ssh_host_rsa_key", true, false),
  ])
  func onlyCachesAndSettingsOfTheStartAreWrittenAgain(
    path: String, wasWrittenAtStartup: Bool, isAgain: Bool
  ) {
    #expect(
      ContainerChanges.isWrittenAgain(path, wasWrittenAtStartup: wasWrittenAtStartup) == isAgain)
  }

  @Test(arguments: [([], "/app/files"), (["/app/files/big"], "/app/files/a")])
  func aCopyTakesTheAddedFolderButNoMount(mounts: [String], root: String) {
    let changes = ContainerChanges("C /app\nA /app/files\nA /app/files/a")
    #expect(changes.root(of: "/app/files/a", beside: mounts) == root)
  }
}
