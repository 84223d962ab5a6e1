import Findings
import Testing

@testable import Diagnosis

struct PassageVersionTests {
  @Test(arguments: [("postgres", true), ("weaviate", false)])
  func onlyTheVersionOfTheCausesProductCounts(product: String, holds: Bool) {
    let products = ["weaviate": ["1.32.0"], "postgres": ["16.1.0"]]
    let base = EvidenceBase(
      findings: FindingSet(), products: products.mapValues { $0.compactMap(SoftwareVersion.init) })
    var condition = Cause.Condition()
    (condition.versions, condition.product) = (VersionRange(">=1.36.0"), product)
    #expect(PassageContext(base: base, observations: Observations(base)).holds(condition) == holds)
  }
}
