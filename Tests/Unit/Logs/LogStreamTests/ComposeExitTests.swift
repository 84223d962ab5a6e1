import LogStream
import Testing

struct ComposeExitTests {
  @Test(arguments: ["", "\r\u{1B}[K", "shop-", "shop_"])
  func namesItsContainerAndStatus(front: String) {
    let exit = "\(front)api-1 exited with code 3 (restarting)".withByteText(ComposeExit.init)
    #expect(exit?.status == 3 && exit?.container(among: ["pi-1", "api-1"]) == "api-1")
  }

  @Test(arguments: [("db-1 exited with code 137", true), ("Attaching to db-1", false)])
  func onlyAnExitGetsTheTimeOfTheStream(line: String, hasTime: Bool) throws {
    let found = records(
      "db-1   | 2026-01-01T10:00:00.000000000Z ready\n"
        + "api-1  | 2026-01-01T10:05:00.000000000Z served\n" + line + "\n")
    let served = try #require(found.first { record in record.text == "served" }?.time)
    let last = try #require(found.first { record in record.text == line })
    #expect(last.time == (hasTime ? served : nil))
  }

  @Test(arguments: ["the child exited with code 1", "api-1 exited with code null"])
  func aProgramsOwnSentenceIsNone(line: String) {
    #expect(line.withByteText(ComposeExit.init) == nil)
  }
}
