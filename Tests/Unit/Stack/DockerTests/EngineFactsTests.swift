import Docker
import Findings
import Testing

/// Facts about engine and compose on which an inspection is easily misread.
struct EngineFactsTests {
  private static func findings(
    status: String = "exited", code: Int = 0, error: String = "", policy: String = "no",
    labels: String = "", log: String = "{}", form: String = "[%]"
  ) throws -> [String] {
    let text = """
      {"Id":"aaaabbbbcccc","Name":"/shop-web-1","State":{"Status":"\(status)","ExitCode":\(code),
      "Error":"\(error)","StartedAt":"2026-12-10T00:00:00Z","FinishedAt":"2026-12-11T00:00:00Z"},
      "HostConfig":{"RestartPolicy":{"Name":"\(policy)"},"LogConfig":\(log)},
      "Config":{"Labels":{"com.docker.compose.service":"web"\(labels)}}}
      """
    let list = try ContainerInspection.list(json: Array(form.replacing("%", with: text).utf8))
    return EngineRecords(inspections: .init(list)).findings().map(\.id)
  }

  @Test(arguments: ["no", "always", "unless-stopped", "on-failure"])
  func anEngineErrorIsAFaultWhateverThePolicy(policy: String) throws {
    let error = "Bind for 0.0.0.0:80 failed: port is already allocated"
    let found = try Self.findings(code: 128, error: error, policy: policy)
    #expect(found.contains("container/start-port-taken"))
    #expect(found.contains("container/not-started"))
    #expect(!found.contains("container/stopped"))
    #expect(try !Self.findings(code: 128, policy: policy).contains("container/not-started"))
  }

  @Test func aContainerOfComposeRunIsNoService() throws {
    let label = #","com.docker.compose.oneoff":"True""#
    #expect(try Self.findings(code: 2, labels: label) == [])
    #expect(try Self.findings(code: 2).contains("container/exited-nonzero"))
    let listing = """
      CONTAINER ID   STATUS                     NAMES
      cccccccccccc   Exited (2) 2 minutes ago   shop-db-run-1f2e3d4c5b6a
      dddddddddddd   Exited (2) 2 minutes ago   shop-job-1
      """
    let rows = ListedContainer.list(Array(listing.utf8))
    #expect(rows.map(\.isOneOff) == [true, false])
    let found = EngineRecords(listed: .init(rows)).findings()
    #expect(Set(found.compactMap(\.subject?.name)) == ["shop-job-1"])
  }

  @Test func aLogThatTheEngineDoesNotKeepIsReported() throws {
    let id = "container/log-unreadable"
    #expect(try Self.findings(log: #"{"Type":"none"}"#).contains(id))
    let remote = #"{"Type":"syslog","Config":{"cache-disabled":"true"}}"#
    #expect(try Self.findings(log: remote).contains(id))
    #expect(try !Self.findings(log: #"{"Type":"syslog","Config":{}}"#).contains(id))
    #expect(try !Self.findings(log: #"{"Type":"local"}"#).contains(id))
  }

  @Test(arguments: ["%", "[%]", "\u{FEFF}[%]", "\u{FEFF}%"])
  func oneObjectAndAByteOrderMarkMakeNoDifference(form: String) throws {
    let found = try Self.findings(status: "restarting", code: 139, policy: "always", form: form)
    #expect(!found.isEmpty)
    #expect(try found == Self.findings(status: "restarting", code: 139, policy: "always"))
  }
}
