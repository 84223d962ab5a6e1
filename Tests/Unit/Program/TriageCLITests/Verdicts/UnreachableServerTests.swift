import Testing

/// A proxy's errors belong to the server that it cannot reach, and to no other service.
struct UnreachableServerTests {
  private func proxy(failing error: String) -> MadeStack {
    var stack = MadeStack()
    stack.add("web", image: "nginx:1.27", address: "172.18.0.2")
    for second in 100..<130 {
      stack.log(
        "web", at: second,
        "2026/01/01 10:01:40 [error] 7#7: *\(second) \(error) upstream, client: 172.18.0.1, "
          + #"server: , request: "GET / HTTP/1.1", upstream: "http://172.18.0.3:8000/", "#
          + #"host: "localhost""#)
    }
    return stack
  }

  private let refusal = "connect() failed (111: Connection refused) while connecting to"

  private func roots(_ stack: MadeStack) throws -> [String] {
    let incidents = try #require(stack.json()["incidents"] as? [[String: Any]])
    return incidents.compactMap { $0["root"] as? String }.sorted()
  }

  @Test(arguments: [("cache", ["cache"]), ("", ["cache", "web"])])
  func aPausedServiceBlocksOnlyThoseThatNeedIt(needed: String, expected: [String]) throws {
    var stack = proxy(
      failing: "upstream timed out (110: Connection timed out) while reading response header from")
    stack.files["compose.yaml"] = """
      services:
        web: {image: nginx, depends_on: [app]}
        app: {image: shop, depends_on: [\(needed)]}
        cache: {image: shop}
      """
    stack.add("app", address: "172.18.0.3")
    stack.add("cache", isPaused: true)
    #expect(try roots(stack) == expected)
  }

  @Test(arguments: [("172.18.0.4", "172.18.0.3", true), ("172.18.0.3", "172.18.0.4", false)])
  func anOldAddressNeedsANewOne(own: String, other: String, isStale: Bool) throws {
    var stack = proxy(failing: refusal)
    stack.add("app", started: 90, address: own)
    stack.add("mailer", started: 90, address: other)
    stack.log("app", at: 91, "Listening at: http://0.0.0.0:8000 (1)")
    #expect(try stack.report().contains("old IP address") == isStale)
  }

  @Test(arguments: [(0, true), (140, false)])
  func onlyTheHolderOfAnAddressAtThatTimeHasAWrongPort(started: Int, isWrong: Bool) throws {
    var stack = proxy(failing: refusal)
    for (name, address, port) in [("app", 4, 8000), ("mailer", 3, 2525)] {
      stack.add(name, started: started, address: "172.18.0.\(address)")
      stack.log(name, at: started + 1, "Listening at: http://0.0.0.0:\(port) (1)")
    }
    #expect(try stack.report("--json").contains("upstream-listens-elsewhere") == isWrong)
  }

  @Test(arguments: [false, true])
  func anAddressThatNoContainerHasIsThatOfTheCrashedOne(isAssigned: Bool) throws {
    var stack = proxy(failing: refusal)
    stack.add("app", exit: 1)
    stack.log("app", at: 5, #"FATAL could not translate host name "dbb" to address"#)
    if isAssigned { stack.add("blog", address: "172.18.0.3") }
    #expect(try roots(stack) == (isAssigned ? ["app", "web"] : ["app"]))
  }

  @Test(arguments: [("connect: connection refused", 1), ("open: permission denied", 2)])
  func aStartThatLacksAPeerFollowsTheServiceThatFailed(reason: String, count: Int) throws {
    var stack = MadeStack()
    stack.files["compose-up.txt"] = ["app", "db"].map {
      "ERROR: for \($0)  Cannot start service \($0): no log sink: 127.0.0.1:24224: \(reason)\n"
    }.joined()
    stack.log("sink", at: 1, "FATAL unknown option 'shelf_count'")
    #expect(try roots(stack).count == count)
  }
}
