import Docker
import Findings
import StackModel
import Testing

/// What Podman prints, in the shapes of releases 4 and 5.
struct PodmanTests {
  @Test(arguments: [
    ("deploy/a.yaml,b.yaml", ["a.yaml", "../b.yaml"]), ("a.yaml,x/b.yaml", ["a.yaml", "x/b.yaml"]),
  ])
  func filesAreLabelledAsTheyWereTyped(typed: String, files: [String]) {
    let key = "com.docker.compose.project"
    let labels = [
      key: "shop", key + ".working_dir": "/srv/deploy", key + ".config_files": typed,
      "io.podman.compose.version": "1",
    ]
    #expect(ComposeInvocation(labels: labels)?.files == files)
  }

  private static let labels =
    #"{"com.docker.compose.project":"shop","com.docker.compose.service":"api"}"#

  private static func event(_ status: String, _ second: Int, more: String = "") -> String {
    #"{"ID":"0249","Image":"localhost/bb:2","Name":"shop-api-1","Status":"\#(status)","#
      + #""Time":"2026-12-18T14:35:\#(10 + second).5Z","Type":"container"\#(more),"Attributes":\#(labels)}"#
  }

  private static func list(_ lines: String...) -> [ContainerEvent] {
    ContainerEvent.list(lines: Array(lines.joined(separator: "\n").utf8)).events
  }

  @Test func anExitHasTheSameActionAsInDocker() throws {
    let event = try #require(
      Self.list(Self.event("died", 1, more: #","ContainerExitCode":2"#)).first)
    #expect(event.action == "die" && event.exitCode == 2 && event.service == "api")
    #expect(event.container == "0249" && event.image == "localhost/bb:2")
    #expect(event.time == Timestamp(rfc3339: "2026-12-18T14:35:11.5Z"))
  }

  @Test func release5WritesTheTimeInSmallLetters() throws {
    let line = #"{"ID":"1","Name":"a","Status":"start","Type":"container","time":1781740800}"#
    let event = try #require(Self.list(line).first)
    #expect(
      event.action == "start" && event.time == Timestamp(nanoseconds: 1_781_740_800_000_000_000))
  }

  @Test func automaticRestartsAreNotManual() {
    var lines: [String] = []
    for run in 0..<3 {
      lines.append(Self.event("start", run * 3))
      lines.append(Self.event("died", run * 3 + 1, more: #","ContainerExitCode":2"#))
      lines.append(Self.event("restart", run * 3 + 2))
    }
    let events = ContainerEvent.list(lines: Array(lines.joined(separator: "\n").utf8)).events
    let found = EngineRecords(events: .init(events)).findings().map(\.id)
    #expect(!found.contains("container/restarted-by-hand"))
  }

  @Test func eventsAsTextAreThoseOfItsJSON() throws {
    let line =
      "2026-12-18 14:35:11.5 +0100 CET container died 0249 (image=localhost/bb:2, name=shop-api-1, "
      + "com.docker.compose.project=shop, com.docker.compose.service=api)"
    let event = try #require(Self.list(line).first)
    #expect(event.action == "die" && event.service == "api" && event.container == "0249")
    #expect(event.time == Timestamp(rfc3339: "2026-12-18T13:35:11.5Z"))
  }

  @Test(arguments: [
    ("always", 3, 2, "restarting"), ("always", 3, 0, "running"), ("no", 0, 2, "exited"),
  ])
  func theStatusBetweenTwoRunsIsNormalized(
    policy: String, restarts: Int, code: Int, status: String
  ) throws {
    let text =
      #"[{"Id":"1","Name":"a","RestartCount":\#(restarts),"State":{"Status":"stopped","ExitCode":\#(code)},"#
      + #""HostConfig":{"RestartPolicy":{"Name":"\#(policy)"}}}]"#
    let container = try #require(ContainerInspection.list(json: Array(text.utf8)).first)
    #expect(container.state.status == status)
  }

  @Test(arguments: [("running", false), ("restarting", true)])
  func aContainerThatRunsAgainIsNotRestarting(status: String, isRestarting: Bool) throws {
    let text =
      #"[{"Id":"1","State":{"Status":"\#(status)","Running":true,"Restarting":true,"ExitCode":0}}]"#
    let container = try #require(ContainerInspection.list(json: Array(text.utf8)).first)
    #expect(container.state.isRestarting == isRestarting)
  }

  @Test func theLoadIsOneListWithNamesOfItsOwn() {
    let text = #"[{"id":"1","name":"a","cpu_percent":"0.03%","mem_usage":"348kB / 25GB"}]"#
    #expect(
      ContainerLoad.list(Array(text.utf8)).map { [$0.id, $0.processor, $0.memory] }
        == [["1", "0.03%", "348kB / 25GB"]])
  }

  @Test func aListIsKeptWithOneContainerALine() {
    let lines = ListedContainer.lines(Array("[\n {\"Id\": \"1\"},\n {\"Id\": \"2\"}\n]".utf8))
    #expect(String(decoding: lines, as: UTF8.self) == "{\"Id\":\"1\"}\n{\"Id\":\"2\"}\n")
  }

  @Test(arguments: ["[\n%\n]", "%", "\u{FEFF}[%]"])
  func containersAreListedInEitherForm(form: String) throws {
    let row = """
      {
       "Id": "0249", "Names": ["shop-api-1"], "Image": "localhost/bb:2", "ExitCode": 3,
       "Labels": \(Self.labels), "State": "exited", "Status": "Exited (3) 16 seconds ago"
      }
      """
    let text = form.replacing("%", with: row)
    let container = try #require(ListedContainer.list(Array(text.utf8)).first)
    #expect(container.name == "shop-api-1" && container.service == "api")
    #expect(container.status == "exited" && container.exitCode == 3 && container.seconds == 16)
  }
}
