@testable import Live
import Foundation
import Testing

/// What reaches the docker program, and what is taken as its response.
struct DockerProgramTests {
  private func response(_ script: String, _ variables: [String: String] = [:]) throws -> String {
    let engine = try ScriptedEngine(script)
    defer { withExtendedLifetime(engine) {} }
    return String(decoding: try engine.program(variables).query(.info), as: UTF8.self)
  }

  @Test func `A warning is no part of the response`() throws {
    #expect(try response("echo 'WARNING: Error parsing config file' >&2; echo '[]'") == "[]\n")
  }

  @Test func `More warnings than a pipe holds do not block the response`() throws {
    #expect(try response("head -c 300000 /dev/zero >&2; echo '[]'") == "[]\n")
  }

  @Test func `A failure is reported with its standard error`() {
    let failure = #expect(throws: DockerProgram.Failure.self) {
      try response("echo 'Error: No such container: x' >&2; echo '[]'; exit 1")
    }
    #expect(failure?.reason.hasSuffix("No such container: x") == true)
  }

  @Test(arguments: [
    ("DOCKER_TLS", true), ("DOCKER_CUSTOM_HEADERS", true), ("HTTPS_PROXY", true),
    ("no_proxy", true), ("WEAVIATE_API_KEY", false), ("AWS_SECRET_ACCESS_KEY", false),
  ])
  func `It gets the variables that it needs, and no others`(name: String, isPassed: Bool) throws {
    #expect(try response("echo \"$\(name)\"", [name: "x"]) == (isPassed ? "x\n" : "\n"))
  }

  @Test(arguments: [
    ("port is already allocated\nfailed to start containers: a1\n", "port is already allocated"),
    ("failed to start containers: a1\n", "failed to start containers: a1"),
  ])
  func aFailedStartShowsItsReason(output: String, reason: String) {
    #expect(DockerProgram.errorMessage(Array(output.utf8), "docker") == "docker: \(reason)")
  }
}
