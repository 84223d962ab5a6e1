@testable import WeaviateTriage
@testable import ComposeChecks
@testable import StackModel
@testable import ComposeFile
import Findings
import Testing

/// What a missing module service or setting is replaced with.
struct ModuleAdviceTests {
  private static func fixes(_ rule: String, _ settings: [String: String], rest: String) -> [String?]
  {
    let text = NodesText(count: 1, all: settings, rest: rest).text
    let project = ComposeProject(files: ["compose.yaml"]) { path in
      path == "compose.yaml" ? Array(text.utf8) : nil
    }
    return CheckList.all.findings(in: project).all("compose/weaviate/\(rule)")
      .flatMap(\.fixes).map(\.value)
  }

  private static let vectorizer =
    "  t2v-transformers: {image: 'semitechnologies/transformers-inference:x'}"

  @Test func aMissingServiceDoesNotGetTheAddressOfAnotherModule() {
    let fixes = Self.fixes(
      "module-host-unknown",
      [
        "ENABLE_MODULES": "text2vec-transformers,ner-transformers",
        "TRANSFORMERS_INFERENCE_API": "http://t2v-transformers:8080",
        "NER_INFERENCE_API": "http://ner-transformers:8080",
      ], rest: Self.vectorizer)
    // The node may start without waiting for it.
    #expect(fixes == ["false"])
  }

  @Test func aMisspeltServiceGetsItsName() {
    let fixes = Self.fixes(
      "module-host-unknown",
      [
        "ENABLE_MODULES": "text2vec-transformers",
        "TRANSFORMERS_INFERENCE_API": "http://t2v-transformer:8080",
      ], rest: Self.vectorizer)
    #expect(fixes == ["http://t2v-transformers:8080"])
  }

  @Test func aModuleWhoseServiceIsGoneIsNoLongerTheDefault() {
    let fixes = Self.fixes(
      "module-not-enabled", ["DEFAULT_VECTORIZER_MODULE": "text2vec-transformers"], rest: "")
    #expect(fixes == ["none"])
  }

  @Test func aBackupPathLiesBelowTheData() {
    let fixes = Self.fixes(
      "module-endpoint-unset", ["ENABLE_MODULES": "backup-filesystem"], rest: "")
    #expect(fixes.compactMap { $0 }.allSatisfy { $0.hasSuffix("/backups") } && fixes.count == 1)
  }
}
