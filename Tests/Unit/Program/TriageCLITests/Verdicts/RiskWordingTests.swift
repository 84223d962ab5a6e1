import Testing

/// A risk names the service that has it, and a setting that only protects is no risk.
struct RiskWordingTests {
  private func risks(with setting: String) throws -> [Substring] {
    var stack = MadeStack()
    stack.add("api")
    stack.files["compose.yaml"] = "services:\n  api:\n    image: shop\n    \(setting)\n"
    for second in 1..<60 {
      stack.log("api", at: second, #"INFO:     10.0.0.1:4000 - "GET /jobs HTTP/1.1" 200"#)
    }
    return try stack.report().split(separator: "\n").filter { line in line.hasPrefix("risk:") }
  }

  @Test func aRiskNamesItsService() throws {
    let risks = try risks(with: "stop_signal: SIGKILL")
    #expect(risks.map { risk in risk.hasPrefix("risk: api is stopped with SIGKILL") } == [true])
  }

  @Test func aReadOnlyRootWithoutAFailedWriteIsNoRisk() throws {
    #expect(try risks(with: "read_only: true") == [])
  }
}
