import Foundation

import Testing

@testable import Live

/// Which machine the engine is on; nothing here connects to one.
struct EngineLocationTests {
  @Test(
    arguments: [
      ([:], .local), (["DOCKER_HOST": "unix:///run/user/1000/docker.sock"], .local),
      (["DOCKER_HOST": "tcp://localhost:2375"], .local),
      (["DOCKER_HOST": "tcp://build.test:2376"], .remote("build.test")),
      (["DOCKER_HOST": "build.test:2376"], .remote("build.test")),
      (["DOCKER_HOST": "tcp://[2001:db8::5]:2376"], .remote("2001:db8::5")),
      (["DOCKER_HOST": "ssh://-oProxyCommand=x"], .unknown),
      (["DOCKER_CONTEXT": "missing"], .unknown), (["CONTAINER_CONNECTION": "prod"], .unknown),
      (["CONTAINER_HOST": "tcp://build.test:8888"], .remote("build.test")),
    ] as [([String: String], EngineLocation)])
  func `Variables choose the engine`(variables: [String: String], location: EngineLocation) {
    let environment = variables.merging(["DOCKER_CONFIG": "/no/such/folder"]) { $1 }
    #expect(EngineLocation(environment: environment) == location)
  }

  @Test func `The current context counts unless a variable names another engine`() throws {
    let files = try ScriptedEngine("")
    defer { withExtendedLifetime(files) {} }
    try files.write("config.json", #"{"currentContext":"far"}"#)
    try files.write(
      "contexts/meta/1f/meta.json",
      #"{"Name":"far","Endpoints":{"docker":{"Host":"tcp://far.test:2376","SkipTLSVerify":false}}}"#
    )
    var environment = ["DOCKER_CONFIG": files.folder.path()]
    #expect(EngineLocation(environment: environment) == .remote("far.test"))
    environment["DOCKER_HOST"] = "unix:///var/run/docker.sock"
    #expect(EngineLocation(environment: environment) == .local)
  }

  @Test(
    arguments: [
      ("user me\nhostname real.test\n", "real.test"),
      ("hostname real.test\nproxyjump gate\n", nil), ("", nil),
    ] as [(String, String?)])
  func `An alias of ssh stands for its host, unless that is behind another`(
    settings: String, host: String?
  ) {
    #expect(EngineLocation.host(inSSHSettings: settings) == host)
  }

  @Test(
    arguments: [
      (.local, "0.0.0.0", "127.0.0.1"), (.local, "192.0.2.5", "192.0.2.5"), (.local, "::", "[::1]"),
      (.remote("far.test"), "", "far.test"), (.remote("far.test"), "127.0.0.1", nil),
      (.remote("far.test"), "192.0.2.5", nil), (.remote("192.0.2.5"), "192.0.2.5", "192.0.2.5"),
      (.unknown, "0.0.0.0", nil), (.local, "x@far.test", nil),
    ] as [(EngineLocation, String, String?)])
  func `A port is reached on the engine's machine or not at all`(
    location: EngineLocation, address: String, host: String?
  ) {
    #expect(location.host(boundTo: address) == host)
  }
}
