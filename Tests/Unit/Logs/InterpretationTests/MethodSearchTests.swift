@testable import Interpretation
import LogStream
import Testing

struct MethodSearchTests {
  @Test(arguments: [" GET", "[PUT] /a", "_DELETE /a 200"])
  func aMethodIsFoundAtAnyOffset(rest: String) {
    for length in 0..<24 {
      let front = String("INFO a TARGET é GETS xPUT".prefix(length)) + "x"
      #expect((front + rest).withByteText(\.startOfMethod) == front.utf8.count + 1)
      #expect(front.withByteText(\.startOfMethod) == nil)
    }
  }
}
