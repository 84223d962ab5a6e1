@testable import WeaviateTriage
@testable import Diagnosis
import Docker
@testable import Collecting
@testable import Weaviate
import TestSupport
import Testing

/// Advice about Weaviate that could lose data, and where API keys may go.
struct WeaviateSafetyTests {
  @Test(arguments: [true, false])
  func onlyAnotherServiceSharesAVolume(isOneOff: Bool) throws {
    var stack = WeaviateStack()
    stack.run("a", volume: "data")
    stack.run(isOneOff ? "a" : "b", volume: "data", isOneOff: isOneOff)
    #expect(try stack.report().contains("container/shared-volume") == !isOneOff)
  }

  @Test func aOneOffContainerIsNoNode() throws {
    var stack = WeaviateStack()
    stack.run("a", volume: "data")
    stack.run("a", volume: "data", isOneOff: true)
    stack.respond("a", "ready", 200)
    stack.respond("shop-a-run-0a1b2c3d4e5f", "ready", 0)
    #expect(try !stack.report().contains("weaviate/api/unreachable"))
  }

  @Test(arguments: [("a", "b"), ("b", "a")])
  func theNodeThatWorksKeepsASharedVolume(working: String, waiting: String) throws {
    var stack = WeaviateStack()
    let node =
      "{image: '\(WeaviateStack.image)', volumes: ['data:/var/lib/weaviate'], "
      + "environment: {PERSISTENCE_DATA_PATH: /var/lib/weaviate}}"
    stack.files["compose.yaml"] = "services:\n  a: \(node)\n  b: \(node)\nvolumes:\n  data:\n"
    for service in ["a", "b"] { stack.run(service, volume: "data") }
    stack.respond(working, "ready", 200)
    stack.respond(waiting, "ready", 0)
    let report = try stack.report()
    #expect(report.contains("Stop \(waiting),") && !report.contains("Stop \(working),"))
  }

  // MARK: Refused requests

  private static func denial(status: Int) -> DeniedAPIAccess? {
    let response = SavedResponse(
      service: "a", request: .schema, status: status, body: Array("{}".utf8), source: "")
    return DeniedAPIAccess(ClusterView(expected: [], responses: [response]))
  }

  @Test func noDataIsMovedWhileTheAPIRefuses() throws {
    let remedies = ["weaviate/raft-not-joined", "weaviate/node-down"].map {
      Remedy(cause: $0, title: "", steps: [Remedy.Step("Stop"), Remedy.Step("Move")])
    }
    let denial = try #require(Self.denial(status: 401))
    #expect(remedies.map(denial.permitted).map(\.steps.count) == [1, 2])
  }

  @Test func theCaveatNamesTheNodeThatRefuses() {
    #expect(Self.denial(status: 401)?.caveat.contains("The API of a refused") == true)
    #expect(Self.denial(status: 200) == nil)
  }

  // MARK: Keys

  private static func key(
    base: String = "http://127.0.0.1:8081", address: String = "0.0.0.0",
    settings: [String] = [], environment: [String: String] = [:]
  ) -> String? {
    var container = ContainerInspection()
    container.state.isRunning = true
    container.publishedPorts = [
      PublishedPort(containerPort: "8080/tcp", hostAddress: address, hostPort: "8081")
    ]
    container.environment =
      settings + [
        "AUTHENTICATION_APIKEY_ENABLED=true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS=one,two",
        "AUTHENTICATION_APIKEY_USERS=app,root",
      ]
    let endpoint = NodeEndpoint(service: "a", base: base)
    return ClusterContainerKeys.keys(for: [endpoint], [container], environment)[endpoint]
  }

  @Test func theKeyWithTheMostRightsIsChosen() {
    #expect(Self.key() == "one")
    #expect(Self.key(settings: ["AUTHORIZATION_RBAC_ROOT_USERS=root"]) == "two")
    #expect(Self.key(settings: ["AUTHENTICATION_APIKEY_ENABLED=false"]) == nil)
  }

  @Test func aKeyGoesOnlyToTheAddressOfItsContainer() {
    #expect(Self.key(base: "http://127.0.0.1:8082") == nil)
    #expect(Self.key(base: "http://example.org:8081") == nil)
    #expect(Self.key(address: "192.0.2.1") == nil)
    #expect(Self.key(base: "http://192.0.2.1:8081", address: "192.0.2.1") == "one")
  }

  @Test(arguments: [("unix:///run/user/1/docker.sock", "one"), ("ssh://build", nil)])
  func aKeyOfARemoteEngineIsNotSent(host: String, expected: String?) throws {
    #expect(Self.key(environment: ["DOCKER_HOST": host]) == expected)
    let folder = try TemporaryFolder()
    try folder.write("config.json", #"{"currentContext":"x"}"#)
    try folder.write(
      "contexts/meta/1/meta.json", #"{"Name":"x","Endpoints":{"docker":{"Host":"\#(host)"}}}"#)
    withExtendedLifetime(folder) {
      #expect(Self.key(environment: ["DOCKER_CONFIG": folder.path]) == expected)
    }
  }
}
