@testable import Monitoring
import Testing

struct OutboxTests {
  @Test func aFailedDeliveryIsTriedAgainLaterWithWhatCameSince() {
    var outbox = Outbox(["one"], pause: 10)
    #expect(outbox.begin(at: 0) == "one")
    outbox.finish(isDelivered: false, at: 1)
    outbox.add("two")
    #expect(outbox.begin(at: 2) == nil)
    #expect(outbox.begin(at: 6) == "one\n\ntwo")
  }

  @Test func aDeliveredMessageIsNotSentAgain() {
    var outbox = Outbox(["one"], pause: 10)
    _ = outbox.begin(at: 0)
    outbox.add("two")
    outbox.finish(isDelivered: true, at: 1)
    #expect(outbox.begin(at: 11) == "two")
  }

  @Test func manyMessagesBecomeOneShortOneThatEndsWithTheNewest() throws {
    var outbox = Outbox(pause: 10)
    let filler = String(repeating: "x", count: 100)
    for number in 1...500 { outbox.add("FAULTY \(number) \(filler)\ndetails") }
    let begun = outbox.begin(at: 0)
    let text = try #require(begun)
    #expect(text.utf8.count <= 2000 && text.contains("FAULTY 500") && text.contains("more before"))
  }

  @Test func theWaitAfterFailuresGrowsToTenMinutes() {
    var outbox = Outbox(["one"], pause: 10)
    let waits = (0..<100).map { _ in outbox.finish(isDelivered: false, at: 0) }
    #expect(waits.prefix(3) == [5, 10, 20] && waits.last == 600)
  }
}
