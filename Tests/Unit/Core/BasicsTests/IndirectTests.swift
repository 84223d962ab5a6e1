import Basics
import Testing

struct IndirectTests {
  private struct Service: Equatable {
    @Indirect var ports: [Int]
  }

  @Test func changingACopyLeavesTheOriginal() {
    let original = Service(ports: [80])
    var copy = original
    copy.ports.append(443)
    #expect([original.ports, copy.ports] == [[80], [80, 443]])
  }

  @Test func equalityComparesTheValues() {
    #expect(Service(ports: [80]) == Service(ports: [80]))
    #expect(Service(ports: [80]) != Service(ports: [81]))
  }
}
