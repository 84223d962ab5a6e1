import StackModel
import Diagnosis
@testable import Remedies
@testable import WeaviateTriage
import Foundation
import TestSupport
import Testing

/// The shell functions of the steps about Weaviate, run by a real shell with stand-ins for programs.
struct ClusterShellTests {
  private static func run(
    _ command: String, curl: String = "return 7", wantsKey: Bool = false
  ) throws -> String {
    var stack = Deployment(services: [DeployedService("db")])
    stack.composeFile = "compose.yaml"
    var steps = StepValues()
    steps.names["weaviate.count"] = ["2"]
    steps.shell = ClusterShell.texts(wantsKey: wantsKey)
    let scope = StepScope(stack: stack, values: steps, services: ["db"])
    let text = try #require(scope.command(command))
    let folder = try TemporaryFolder()
    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = [
      "-c", "docker() { echo \"called: $*\"; }; curl() { \(curl); }; sleep() { :; }; \(text)",
    ]
    process.currentDirectoryURL = folder.url
    let output = Pipe()
    process.standardOutput = output
    process.standardError = output
    try process.run()
    let bytes = output.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return String(decoding: bytes, as: UTF8.self)
  }

  @Test func aNodeThatIsReadyIsWaitedForNoLonger() throws {
    #expect(try Self.run("{define:ready}\nready 8080", curl: "true") == "port 8080 is ready\n")
  }

  @Test func aNodeThatDoesNotBecomeReadyEndsTheWait() throws {
    let output = try Self.run("{define:ready}\nready 8080 ready 0 || echo stopped")
    #expect(output.contains("port 8080 is not ready after 0 seconds"))
    #expect(output.contains("called: compose logs --tail 20"))
    #expect(output.hasSuffix("stopped\n"))
  }

  @Test(arguments: [
    (#"[{"status":"HEALTHY"},{"status":"HEALTHY"}]"#, "back\n"),
    (#"[{"status":"HEALTHY"}]"#, "port 8080 sees only 1 of 2 nodes\n"),
    ("old releases do not tell", "back\n"),
  ])
  func aNodeIsBackWhenItSeesAllOthers(response: String, expected: String) throws {
    let output = try Self.run(
      "{define:ready}\n{define:back}\nback 8080 && echo back", curl: "echo '\(response)'")
    #expect(output.hasSuffix(expected))
  }

  @Test(
    arguments: [
      ("a n1\na n2\nb n1", "b n1\na n2\n"),
      ("a n1\nb n1\nb n2\nc n1\nc n2\nc n3", "a n1\nb n2\nc n3\n"),
      ("a n1\na n2\nb n1\nb n2", "a n1\nb n2\n"),
    ])
  func eachVolumeGetsANameThatNoOtherNeeds(candidates: String, expected: String) throws {
    #expect(try Self.run("{define:names}\nprintf '\(candidates)\\n' | choose") == expected)
  }

  @Test func aVolumeWithoutANameIsReported() throws {
    let output = try Self.run("{define:names}\nprintf 'a n1\\nb n1\\n' | choose")
    #expect(output.contains("a n1") && output.contains("b fits no name that is left"))
  }

  @Test func theOwnersOfShardsWithObjectsTellTheName() throws {
    let made = """
      mkdir -p d/raft d/rooms/s1/lsm/objects d/rooms/s2/lsm/objects; touch d/rooms/s1/lsm/objects/x
      echo '{"name":"s1","belongsToNodes":["n1","n3"]},{"name":"s2","belongsToNodes":["n2"]}' > d/raft/raft.db
      """
    #expect(
      try Self.run("{define:names}\n\(made)\nsh -c \"$look\" sh d n1 n2 n3") == "n1\nn3\n")
  }

  @Test func theKeyIsSentWhereItIsWantedAndNeverWritten() throws {
    let shown = "printf '%s|' \"$@\""
    #expect(try Self.run("{weaviate.curl} -s x", curl: shown) == "-s|x|")
    #expect(
      try Self.run("WEAVIATE_API_KEY=k; {weaviate.curl} x", curl: shown, wantsKey: true)
        == "-H|Authorization: Bearer k|x|")
  }
}
