import Findings
import Rules
import Testing

/// Which advice of a product file applies, and which values go into it.
struct ProductAdviceTests {
  @Test(arguments: [
    ("'shop.test:80'", "Allow shop.test:80: `allow shop.test:80`"),
    ("--all", "Allow --all: `allow {host}`"),
    ("a; rm -rf /", "Allow {host}: `allow {host}`"),
    ("$(id)", "Allow {host}: `allow {host}`"),
  ])
  func onlyPlainValuesGoIntoAdvice(value: String, fix: String) {
    let file = "match: 'refused {host}'\nmeaning: M\nfix: 'Allow {host}: `allow {host}`'"
    let rule = SampleLog.library(["a": file]).signature("a")
    #expect(rule?.filled(with: [("host", value)]).fix == fix)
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
    let library = SampleLog.library(["products/shop": file])
    return library.rules.contains { library.isForVersion($0, of: [image]) }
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
