import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// A client fails, and a service that it needs has no container.
struct AbsentPeerTests {
  private func causes(of error: String, about host: String, hasCache: Bool = false) -> [String] {
    var stack = SourceStack(
      "api: {image: shop, environment: {REDIS_URL: 'redis://cache:6379'}}",
      "cache: {image: redis, profiles: [full]}")
    stack.add("api", exit: 1)
    if hasCache { stack.add("cache") }
    stack.fail("api", error, .nameNotResolved, about: [host])
    return stack.causes { AbsentPeer(stack: $0, project: stack.project) }
  }

  @Test func theErrorNamesAServiceOfAnInactiveProfile() {
    #expect(
      causes(of: "getaddrinfo ENOTFOUND cache:6379", about: "cache")
        == ["api needs cache, whose profile full is not active"])
  }

  @Test func anErrorAboutAnotherHostDoesNotBlameIt() {
    #expect(causes(of: "getaddrinfo ENOTFOUND mail.example.com", about: "mail.example.com") == [])
  }

  @Test func aServiceWithAContainerIsNotAbsent() {
    #expect(causes(of: "getaddrinfo ENOTFOUND cache:6379", about: "cache", hasCache: true) == [])
  }
}
