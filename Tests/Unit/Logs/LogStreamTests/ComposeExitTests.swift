import LogStream
import Testing

struct ComposeExitTests {
  @Test(arguments: ["", "\r\u{1B}[K", "shop-", "shop_"])
  func namesItsContainerAndStatus(front: String) {
    let exit = "\(front)api-1 exited with code 3 (restarting)".withByteText(ComposeExit.init)
    #expect(exit?.status == 3 && exit?.container(among: ["pi-1", "api-1"]) == "api-1")
  }

  @Test(arguments: ["the child exited with code 1", "api-1 exited with code null"])
  func aProgramsOwnSentenceIsNone(line: String) {
    #expect(line.withByteText(ComposeExit.init) == nil)
  }
}
