import Findings
import Testing

@testable import Failures

/// Which advice of a product file applies, and which values go into it.
@Suite struct ProductAdviceTests {
  @Test(arguments: [
    ("refused host: 192.168.1.5:3000. Hint: allow it.", "192.168.1.5:3000"),
    ("refused host: shop.example.org.", "shop.example.org"),
    ("{\"msg\":\"refused host: a.b.\"}", "a.b"),
    ("refused host: ../a/.env.", "../a/.env"),
    ("refused host: db. See docs.example.org.", "db"),
  ])
  func aFinalDotEndsTheSentence(line: String, value: String) {
    let match = Wording("refused host: {host}.")?.match(in: FoldedText(line))
    #expect(match?.values.map(\.text) == [value])
  }

  @Test func aDotBetweenTwoNamesIsTheFirst() {
    let match = Wording("no table {schema}.{table}")?.match(in: FoldedText("no table shop.a.b"))
    #expect(match?.values.map(\.text) == ["shop", "a.b"])
  }

  @Test(arguments: [
    ("'shop.test:80'", "Allow shop.test:80: `allow shop.test:80`"),
    ("--all", "Allow --all: `allow {host}`"),
    ("a; rm -rf /", "Allow {host}: `allow {host}`"),
    ("$(id)", "Allow {host}: `allow {host}`"),
  ])
  func onlyPlainValuesGoIntoAdvice(value: String, fix: String) {
    let refusal = ProductKnowledge.Refusal(
      product: "shop", says: [], failureClass: .refusedByPolicy, means: "",
      fix: "Allow {host}: `allow {host}`")
    #expect(refusal.filled(with: [("host", value)]).fix == fix)
  }

  private static func hasAdvice(versions: String, image: String) -> Bool {
    let file = """
      product: shop
      images: [acme/shop, vendor/shop-platform]
      ports: {80: http}
      notes: [Still accepted.]
      refuses:
        - {says: 'the till is jammed shut', class: data-damaged, means: Jammed., fix: Oil it., versions: '\(versions)'}
      """
    let knowledge = FailureKnowledge(products: [
      KnowledgeFile(path: "shop.yaml", bytes: Array(file.utf8))
    ])
    guard let product = knowledge.products.first else { return false }
    return product.refusals.contains { product.applies($0, to: [image]) }
  }

  @Test(arguments: [
    "acme/shop:8.1", "acme/shop:8.1-alpine", "acme/shop:8", "acme/shop", "acme/shop:latest",
    "mirror.test:5000/acme/shop", "vendor/shop-platform:2.0",
  ])
  func adviceAppliesUnlessTheTagRulesItOut(image: String) {
    #expect(Self.hasAdvice(versions: ">=8.1", image: image))
  }

  @Test(arguments: ["acme/shop:8.0", "acme/shop:v7-alpine", "mirror.test:5000/acme/shop:8.0.3"])
  func adviceForOtherVersionsIsWithheld(image: String) {
    #expect(!Self.hasAdvice(versions: ">=8.1", image: image))
  }

  @Test func versionsInProseAreIgnored() {
    #expect(Self.hasAdvice(versions: "newer ones only", image: "acme/shop:1"))
  }
}
