@testable import WeaviateTriage
import ComposeFile
import Docker
import Testing
@testable import Weaviate

/// Which servers are one cluster.
struct ClusterMembershipTests {
  private static func project(_ environments: [String], extra: String = "") -> ComposeProject {
    let services: [String] = zip(["alpha", "beta", "gamma", "omega"], environments).map {
      "  \($0): {image: 'semitechnologies/weaviate:1.32.5', environment: {\($1)}}\n"
    }
    let text: String = "services:\n" + services.joined() + extra
    return ComposeProject(files: ["c.yaml"]) { $0 == "c.yaml" ? Array(text.utf8) : nil }
  }

  @Test(arguments: [
    "CLUSTER_GOSSIP_BIND_PORT: 7100", "CLUSTER_HOSTNAME: node1, RAFT_JOIN: node1",
    "CLUSTER_JOIN: 'localhost:7946'", "RAFT_BOOTSTRAP_EXPECT: 2",
  ])
  func equalSettingsLinkNoServers(settings: String) {
    #expect(ClusterChoice(Self.project([settings, settings])).clusters.count == 2)
  }

  @Test(arguments: [
    "CLUSTER_JOIN: 'alpha:7946'", "CLUSTER_JOIN: alhpa", "CLUSTER_JOIN: 'http://alpha:7946'",
    "CLUSTER_JOIN: first", "RAFT_JOIN: 'frist,beta'",
  ])
  func aServerJoinsOnlyTheOneThatItNames(settings: String) {
    let choice = ClusterChoice(Self.project(["CLUSTER_HOSTNAME: first", settings, ""]))
    #expect(choice.clusters == [["alpha", "beta"], ["gamma"]])
  }

  @Test func aHostElsewhereIsNoMisspelling() {
    let choice = ClusterChoice(Self.project(["", "CLUSTER_JOIN: seed.example.org"]))
    #expect(choice.clusters.count == 2)
  }

  @Test func aRemovedVoterIsNotTakenForAnotherServer() {
    let member = "RAFT_JOIN: 'n1,n2,n3', CLUSTER_HOSTNAME: "
    let nodes: [String] = [
      member + "n1", member + "n2, CLUSTER_JOIN: alpha", "CLUSTER_HOSTNAME: n9",
    ]
    #expect(ClusterChoice(Self.project(nodes)).clusters == [["alpha", "beta"], ["gamma"]])
  }

  @Test func twoClustersMayUseTheSameNames() {
    let nodes: [String] = ["n1", "n2, CLUSTER_JOIN: alpha", "n1", "n2, CLUSTER_JOIN: gamma"]
    let project = Self.project(nodes.map { "RAFT_JOIN: 'n1,n2', CLUSTER_HOSTNAME: \($0)" })
    #expect(ClusterChoice(project).clusters == [["alpha", "beta"], ["gamma", "omega"]])
  }

  @Test(arguments: [("n2", 1), ("stranger", 2)])
  func gossipLinksTheServersThatItShows(peer: String, clusters: Int) {
    let body = #"{"nodes":[{"name":"n1"},{"name":"\#(peer)"}]}"#
    let list = SavedResponse(
      service: "alpha", request: .nodes, status: 200, body: Array(body.utf8), source: "")
    let project = Self.project(["CLUSTER_HOSTNAME: n1", "CLUSTER_HOSTNAME: n2"])
    #expect(ClusterChoice(project, responses: [list]).clusters.count == clusters)
  }

  @Test(arguments: [("sh, /app/main.sh", 1), ("sh, -c, exec /bin/weaviate", 2)])
  func theImageAloneMakesNoServer(entrypoint: String, servers: Int) {
    let other = "  app: {image: semitechnologies/weaviate, entrypoint: [\(entrypoint)]}\n"
    #expect(ClusterChoice(Self.project([""], extra: other)).clusters.count == servers)
  }
}
