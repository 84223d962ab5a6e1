@testable import WeaviateTriage
import Testing

struct WeaviateVariablesTests {
  @Test(
    arguments: [(27, nil), (28, "AUTHORIZATION_ENABLE_RBAC"), (nil, "AUTHORIZATION_ENABLE_RBAC")]
      as [(Int?, String?)])
  func onlyAVariableOfTheNodesVersionIsSuggested(minor: Int?, intended: String?) {
    #expect(WeaviateVariables.intended(by: "AUTHORIZATION_ENABLED_RBAC", minor: minor) == intended)
  }
}
