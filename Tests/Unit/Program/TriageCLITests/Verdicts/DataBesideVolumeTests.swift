@testable import Analysis
@testable import Intake
import ComposeFile
import Failures
import Rules
import Testing

/// Volumes that do not lie where a product keeps its data.
struct DataBesideVolumeTests {
  private static let knowledge = RuleLibrary([
    PatternFolder([
      PatternFile(
        path: "shop.yaml", id: "products/shop",
        bytes: Array("product: shop\nimages: [acme/shop]\ndata: [{path: /shop/storage}]\n".utf8))
    ])
  ])

  private static func count(_ service: String) -> Int {
    let text = "services:\n  a: {\(service)}\nvolumes: {goods: {}}\n"
    let project = ComposeProject(files: ["compose.yaml"]) { _ in Array(text.utf8) }
    return DataBesideVolume.findings(in: project, knowledge).count
  }

  @Test func aVolumeBesideTheDataIsReported() {
    #expect(Self.count("image: 'acme/shop:1', volumes: ['goods:/other/storage']") == 1)
  }

  @Test(
    arguments: [("path = \"/srv/data\"", 0), ("path = \"/srv/database\"", 1), (nil, 0)]
      as [(String?, Int)])
  func aMountedConfigurationMayNameTheVolume(configuration: String?, count: Int) {
    let text = """
      services:
        a: {image: acme/shop, volumes: ['goods:/srv/data', './shop.hcl:/shop/shop.hcl']}
      volumes: {goods: {}}
      """
    let project = ComposeProject(files: ["compose.yaml"]) { _ in Array(text.utf8) }
    let findings = DataBesideVolume.findings(in: project, Self.knowledge) { _ in
      configuration.map { Array($0.utf8) }
    }
    #expect(findings.count == count)
  }

  @Test(
    arguments: [
      "image: 'acme/shop:1', volumes: ['goods:/shop']",
      "image: 'acme/shop:1', volumes: ['goods:/shop/storage/goods']",
      "image: 'acme/shop:1'",
      "image: 'acme/shop:1', volumes: ['./shop.conf:/data/shop.conf']",
      "image: 'acme/shop:1', volumes: ['goods:/data'], environment: {SHOP_DATA: /data}",
      "image: 'acme/other:1', volumes: ['goods:/data']",
    ])
  func otherVolumesAreNot(service: String) {
    #expect(Self.count(service) == 0)
  }
}
