import Testing

@testable import Docker

/// The texts of the kernel, the engine and the databases, as readings.
struct ReadingTests {
  @Test func connectionsAreCountedByService() {
    let table = """
      sl local_address rem_address st tx_queue rx_queue
      0: 00000000:0050 00000000:0000 0A 00000000:00000000 0
      1: 0200000A:0050 0300000A:9C40 01 00000000:0000004E 0
      2: 0200000A:0050 0300000A:9C41 08 00000000:00000001 0
      3: 0200000A:9C42 0300000A:1538 01 00000000:0000004E 0
      """
    let counts = ConnectionCounts(procNetTCP: table, services: ["10.0.0.3": "web"])
    #expect(counts?.clients == [NameCount(name: "web", count: 1)])
    #expect(counts?.waiting == 1)
  }

  @Test(arguments: [(10, "app"), (9, nil)] as [(Int, String?)])
  func aStoppedProcessCountsOnlyBelowTheMainOne(parent: Int, stopped: String?) {
    let top = "PID PPID STAT COMMAND\n10 9 Ss init\n11 \(parent) Tl app\n"
    #expect(ProcessStates(top: top, main: 10)?.stopped == stopped)
  }

  @Test func aNameCannotForgeAState() {
    #expect(ProcessStates.Process(stat: "7 (a) T 1 (b) S 1 7 7")?.state == "S")
  }

  @Test func theListingNamesTheFileOfTheFullestProcess() {
    let listing = "Max open files 99 99\nl 0 -> /a\nMax open files 4 9\nl 0 -> /b\nl 1 -> /b\n"
    #expect(OpenFiles(listing: listing)?.commonest == NameCount(name: "/b", count: 2))
  }

  @Test(
    arguments: [
      ("total 0\nl 0 -> /a\n", nil), ("total 0\nl 0\n", true),
      ("total 0\nl 0 -> /a\nMax open files 9 9\n", true),
    ] as [(String, Bool?)])
  func aListingWithADeniedProcessIsIncomplete(rest: String, isIncomplete: Bool?) throws {
    let files = try #require(OpenFiles(listing: "Max open files 9 9\n" + rest))
    #expect(files.use.used == 1 && files.isIncomplete == isIncomplete)
  }

  @Test(
    arguments: [
      ("no-server\n", .noServer), ("", .noAnswer),
      ("7\npsql: failed: FATAL:  sorry, too many clients already\n", .noAnswer),
      (
        "7\npsql: failed: FATAL:  role \"a\" does not exist\n",
        .refused(RefusedLogin(second: 7, message: "FATAL:  role \"a\" does not exist"))
      ),
    ] as [(String, ProductQuery.Outcome)])
  func onlyALastingRefusalIsOne(output: String, outcome: ProductQuery.Outcome) {
    #expect(ProductQuery(image: "postgres:16")?.outcome(of: output, services: [:]) == outcome)
  }

  @Test(arguments: [("idle in transaction|9|", 3), ("waiting|9|1", nil)] as [(String, Int?)])
  func theHolderEndsTheChainUnlessItIsACycle(last: String, holder: Int?) throws {
    let rows = "session|1||waiting|5|2\nsession|2||waiting|5|\nsession|3||\(last)\nblocked-by|2|3"
    let answer = try #require(QueryAnswer(rows: rows, services: [:]))
    #expect(answer.holder(blocking: answer.sessions[0])?.id == holder)
  }

  @Test func anAnswerKeepsNoFreeText() {
    #expect(QueryAnswer(rows: "session|1||update t set a = 'x'|5|\n|\nERROR", services: [:]) == nil)
  }

  @Test(arguments: [("postgres:16", true), ("mariadb", true), ("acme/postgres-tools", false)])
  func onlyTheProductsOwnServerIsAsked(image: String, isAsked: Bool) {
    #expect((ProductQuery(image: image) != nil) == isAsked)
  }
}
