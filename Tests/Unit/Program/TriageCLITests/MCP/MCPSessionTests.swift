@testable import TriageCLI
import JSON
import Testing

/// The messages of the protocol; `Tests/EndToEnd/engine/front-ends` runs the server with the official client.
struct MCPSessionTests {
  private static let initialize =
    #"{"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-06-18"}}"#

  private static func request(
    _ method: String, version: String? = "2026-07-28", _ more: String = ""
  )
    -> String
  {
    let meta = version.map {
      #""io.modelcontextprotocol/protocolVersion":"\#($0)","#
        + #""io.modelcontextprotocol/clientCapabilities":{}"#
    }
    return #"{"jsonrpc":"2.0","id":"a","method":"\#(method)","#
      + #""params":{\#(more)"_meta":{\#(meta ?? "")}}}"#
  }

  /// The reply to the last line; empty if there is none.
  private func reply(_ lines: String..., allowingFix: Bool = false) -> [String: JSONValue] {
    var session = MCPSession(tools: MCPTool.all(allowingFix: allowingFix))
    guard case .reply(let message) = lines.map({ session.action(for: Array($0.utf8)) }).last else {
      return [:]
    }
    return JSONValue(Array(message.line.utf8))?.members ?? [:]
  }

  @Test func aClientOf2025GetsItsVersionAndPlainResults() {
    #expect(reply(Self.initialize)["result"]?.members["protocolVersion"] == .string("2025-06-18"))
    let list = reply(Self.initialize, Self.request("tools/list", version: nil))
    #expect(list["result"]?.members.keys.sorted() == ["tools"])
  }

  @Test(arguments: ["server/discover", "tools/list"])
  func aClientOf2026NeedsNoHandshake(method: String) {
    let result = reply(Self.request(method))["result"]?.members ?? [:]
    #expect(result["resultType"] == .string("complete"))
    #expect(result["ttlMs"] != nil && result["cacheScope"] != nil)
  }

  @Test(arguments: [
    ("{", -32700), ("[]", -32600), ("7", -32600), (#"{"id":1,"method":"ping"}"#, -32600),
    (#"{"jsonrpc":"2.0","id":null,"method":"ping"}"#, -32600),
    (#"{"jsonrpc":"2.0","id":1e300,"method":"ping"}"#, -32600),
    (#"{"jsonrpc":"2.0","id":1,"method":"ping","params":[]}"#, -32602),
    (request("tools/list", version: nil), -32602), (request("tools/list", version: "1900"), -32022),
    (request("ping"), -32601), (request("resources/list"), -32601),
    (request("tools/call", #""name":"apply_fix","#), -32602),
    (request("tools/call", #""name":"diagnose","arguments":7,"#), -32602),
  ])
  func aBadRequestGetsItsError(line: String, code: Int) {
    #expect(reply(line)["error"]?.members["code"]?.integer == code)
  }

  @Test(arguments: [
    #"{"jsonrpc":"2.0","method":"notifications/initialized"}"#,
    #"{"jsonrpc":"2.0","method":"notifications/cancelled"}"#,
    #"{"jsonrpc":"2.0","id":1,"result":{}}"#,
  ])
  func notificationsAndResponsesGetNoReply(line: String) {
    #expect(reply(line).isEmpty)
  }

  @Test(arguments: [false, true]) func onlyAllowFixOffersAToolThatWrites(isAllowed: Bool) {
    let tools = reply(Self.request("tools/list"), allowingFix: isAllowed)["result"]?.members[
      "tools"]
    let writing = tools?.elements.map(\.members)
      .filter { $0["annotations"]?.members["readOnlyHint"] != .bool(true) }
    #expect(writing?.map { $0["name"]?.string } == (isAllowed ? ["apply_fix"] : []))
  }
}
