@testable import Intake
@testable import WeaviateTriage
@testable import Analysis
import Docker
@testable import Collecting
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// Which of several compose projects is meant.
struct SeveralProjectsTests {
  private static func listed(_ project: String, _ folder: String) -> ListedContainer? {
    let labels =
      "com.docker.compose.project=\(project),com.docker.compose.project.working_dir=\(folder)"
    let text = #"{"ID":"1","Names":"a","State":"running","Labels":"\#(labels)"}"#
    return ListedContainer.list(Array(text.utf8)).first
  }

  @Test func theProjectOfAFolderIsTheOneStartedThere() {
    let containers = [Self.listed("blog", "/srv/blog"), Self.listed("shop", "/srv/shop")]
    let list = containers.compactMap { $0 }
    #expect(ProjectChoice(folder: "/srv/shop/").name(among: list, [:]) == "shop")
    #expect(ProjectChoice(folder: "/srv").name(among: list, [:]) == nil)
  }

  @Test(arguments: [("tcp://server.test:2376", "shop"), ("unix:///run/a.sock", nil)])
  func onlyOnAServerIsAProjectFoundByItsName(address: String, name: String?) {
    let list = [Self.listed("shop", "/srv/shop")].compactMap { $0 }
    #expect(ProjectChoice(folder: "/copy/shop").name(among: list, ["DOCKER_HOST": address]) == name)
  }

  private static func nodes(_ projects: [String]) throws -> [ContainerInspection] {
    let list = projects.enumerated().map { index, project in
      """
      {"Id":"\(index)","Name":"/\(project)-\(index)","State":{"Status":"running"},"Config":
      {"Image":"semitechnologies/weaviate:1.32.5","Labels":
      {"com.docker.compose.project":"\(project)","com.docker.compose.service":"w\(index)"}}}
      """
    }
    return try ContainerInspection.list(json: Array("[\(list.joined(separator: ","))]".utf8))
  }

  @Test func nodesOfAnotherProjectAreAnotherCluster() throws {
    let nodes = try Self.nodes(["shop", "shop", "blog"])
    #expect(OtherClusters.services(nodes, members: []) == ["w2"])
    #expect(OtherClusters.services(nodes, members: ["w2"]) == ["w0", "w1"])
  }

  @Test func nodesOfOneProjectAreOneCluster() throws {
    let nodes = try Self.nodes(["shop", "shop"])
    #expect(OtherClusters.services(nodes, members: []).isEmpty)
  }

  @Test(arguments: [(200, "HEALTHY"), (503, "FAULTY")])
  func anotherClusterThatIsNotReadyIsNotHealthy(status: Int, verdict: String) throws {
    var stack = MadeStack()
    for (service, project) in [("a", "shop"), ("b", "shop"), ("c", "blog")] {
      stack.add(service, image: "semitechnologies/weaviate:1.32.5", project: project)
    }
    stack.log("a", at: 1, "Listening on :8080")
    stack.files["api/c/ready.status"] = "\(status)\n"
    #expect(try stack.verdict() == verdict)
  }

  @Test func commandsNameTheContainersOfOtherProjects() throws {
    let folder = try TemporaryFolder()
    let containers = ["shop", "blog"].map { project in
      """
      {"Id":"\(project)","Name":"/\(project)-api-1","State":{"Status":"running","Running":true},
      "Config":{"Image":"x","Labels":{"com.docker.compose.project":"\(project)",
      "com.docker.compose.service":"api"}}}
      """
    }
    try folder.write("inspect.json", "[\(containers.joined(separator: ","))]")
    let time = "2026-01-01T00:00:00Z"
    try folder.write("logs/shop-api-1.log", "\(time) listening on port 80\n")
    try folder.write("logs/blog-api-1.log", "\(time) FATAL could not open /x: permission denied\n")
    let report = AnalyzeCommand.run(
      arguments: [folder.url.path(), "--width", "300", "--verbose"]
    ).output
    #expect(report.contains("docker restart blog-api-1"))
    #expect(!report.contains("docker compose"))
  }
}
