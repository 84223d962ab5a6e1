import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// A project has no container, and something may keep compose from creating one.
struct StartObstaclesTests {
  private func causes(_ change: (inout Workspace) -> Void) -> [String] {
    let stack = SourceStack(
      "api: {image: shop, container_name: shop-api, networks: [edge]}",
      top: "networks: {edge: {external: true}, spare: {external: true}}\n")
    var workspace = Workspace(folder: "/srv/shop")
    workspace.plan = .init(project: "shop", files: [], environmentFiles: nil, options: [])
    change(&workspace)
    return stack.causes { StartObstacles(stack: $0, project: stack.project, workspace: workspace) }
  }

  @Test func aMissingNetworkAndATakenNameAreNamedInComposesOrder() {
    let found = causes { workspace in
      workspace.missingNetworks = ["edge": "edge"]
      workspace.nameHolders = ["shop-api": .init(name: "shop-api", isContainer: true)]
    }
    #expect(
      found == [
        "The external network edge does not exist",
        "api cannot be created: its container name is taken",
      ])
  }

  @Test func aMissingNetworkThatNoServiceUsesIsNoObstacle() {
    #expect(
      causes { $0.missingNetworks = ["spare": "spare"] }
        == ["Nothing was started: shop has no container"])
  }
}
