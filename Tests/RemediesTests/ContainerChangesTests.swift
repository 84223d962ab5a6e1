import Remedies
import Testing

@Suite struct ContainerChangesTests {
  @Test(arguments: [
    "/app/shop.db", "/tmp/topics/orders-0/00000000.log", "/etc/letsencrypt/live/key.pem",
    "/app/cache/uploads.zip",
  ])
  func aFileIsDataWhereverItLies(path: String) {
    #expect(ContainerChanges("A \(path)").possibleData(beside: []) == [path])
  }

  @Test(arguments: [
    "A /app/__pycache__/a.pyc", "A /run/app.pid", "C /etc/passwd-", "A /app/server.log",
    "D /app/gone", "A /conf\nA /conf/a.conf", "A /sbin\nA /sbin/docker-init",
  ])
  func whatIsWrittenAgainOrMountedIsNoData(diff: String) {
    #expect(ContainerChanges(diff).possibleData(beside: ["/conf/a.conf"]) == [])
  }

  @Test func nothingInTheDataFolderOfAProductIsDisposable() {
    let changes = ContainerChanges("A /var/cache/store/write.log")
    #expect(changes.possibleData(beside: [], dataFolder: "/var/cache/store").count == 1)
  }
}
