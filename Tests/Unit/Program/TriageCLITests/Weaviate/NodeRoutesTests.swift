import Docker
import Foundation
import Live
import Platform
import Testing
@testable import Collecting

/// Where Weaviate nodes are asked, and whose machine a bundle describes; nothing here connects.
struct NodeRoutesTests {
  /// The addresses of one node, with an engine that says `info` of itself.
  private func bases(ports: String, _ variables: [String: String] = [:], info: String = "{}") throws
    -> [String]
  {
    let json = """
      {"Id":"a1","Name":"/db","State":{"Running":true},
       "Config":{"Image":"semitechnologies/weaviate:1.32.5"},
       "NetworkSettings":{"Ports":{"8080/tcp":\(ports)},"Networks":{"n":{"IPAddress":"172.18.0.2"}}}}
      """
    let environment = variables.merging(["DOCKER_CONFIG": "/no/such/folder"]) { $1 }
    let routes = NodeRoutes(location: .init(environment: environment)) {
      EngineInfo(json: Array(info.utf8))
    }
    return try ContainerInspection.list(json: Array(json.utf8))
      .compactMap { routes.base(of: $0, declared: nil) }
  }

  private static func bound(_ address: String) -> String {
    #"[{"HostIp":"\#(address)","HostPort":"49153"}]"#
  }

  @Test(arguments: [("0.0.0.0", "127.0.0.1"), ("192.0.2.5", "192.0.2.5")])
  func `A node is asked at the address and port that it is bound to`(bound: String, host: String)
    throws
  {
    #expect(try bases(ports: Self.bound(bound)) == ["http://\(host):49153"])
  }

  @Test func `A node of a remote engine is asked there or not at all`() throws {
    let remote = ["DOCKER_HOST": "tcp://far.test:2376"]
    #expect(try bases(ports: Self.bound("0.0.0.0"), remote) == ["http://far.test:49153"])
    #expect(try bases(ports: Self.bound("127.0.0.1"), remote).isEmpty)
    #expect(try bases(ports: "null", remote).isEmpty)
  }

  #if os(Linux)
  @Test(arguments: [
    ("{}", true), (#"{"OperatingSystem":"Docker Desktop"}"#, false),
    (#"{"SecurityOptions":["name=rootless"]}"#, false),
  ])
  func `A container's own address is used only where it leads there`(info: String, isUsed: Bool)
    throws
  {
    #expect(try bases(ports: "null", info: info) == (isUsed ? ["http://172.18.0.2:8080"] : []))
  }
  #endif

  @Test(arguments: [
    (#"{"Name":"here","DockerRootDir":"/tmp"}"#, "", true),
    (#"{"Name":"here","DockerRootDir":"/tmp"}"#, "tcp://far.test:2376", false),
    (#"{"Name":"docker-desktop","OperatingSystem":"Docker Desktop"}"#, "", false),
    (#"{"Name":"colima"}"#, "", false),
  ])
  func `Facts of this machine are collected only if the engine runs on it`(
    info: String, host: String, isRead: Bool
  ) {
    let facts = HostFacts.read(
      of: EngineInfo(json: Array(info.utf8)),
      at: .init(environment: ["DOCKER_HOST": host, "DOCKER_CONFIG": "/no/such/folder"]),
      ownName: "here")
    #expect(facts?.disks.keys.sorted() == (isRead && Machine.runsContainers ? ["/", "/tmp"] : nil))
  }
}
