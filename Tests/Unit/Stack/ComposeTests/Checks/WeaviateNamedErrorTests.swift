import ComposeFile
import Findings
import Testing

@testable import WeaviateTriage

/// What the settings add to an error of Weaviate: the quotes, the role, the model's service.
struct WeaviateNamedErrorTests {
  private static func finding(_ id: String, _ values: [String: [String]]) -> Finding {
    Finding(id: id, kind: .log, severity: .error, title: "", subject: .service("w"), values: values)
  }

  private static func titles(_ variable: String, beside: String = "app", _ logged: Finding...)
    -> [String]
  {
    let file = """
      services:
        w:
          image: semitechnologies/weaviate:1.32.5
          environment:
            - \(variable)
        model: {image: \(beside)}
      """
    let read: @Sendable (String) -> [UInt8]? = { $0 == "compose.yaml" ? Array(file.utf8) : nil }
    let project = ComposeProject(files: ["compose.yaml"], readFile: read)
    return WeaviateErrorSettings(project, logged: FindingSet(logged), readFile: read).findings.map(
      \.title)
  }

  @Test(arguments: [(#"no module with name "\"none\"" present"#, 1), ("parse RAFT_PORT as int", 0)])
  func quotesCountOnlyIfTheNodeRefusesAQuotedValue(reason: String, count: Int) {
    let titles = Self.titles(
      #"DEFAULT_VECTORIZER_MODULE="none""#,
      Self.finding("weaviate/startup/config-invalid", ["reason": [reason]]),
      Self.finding("compose/quotes-in-value", ["variable": ["DEFAULT_VECTORIZER_MODULE"]]))
    #expect(titles.count == count)
  }

  @Test(arguments: [("true", ["No role of ann allows read_data on Books"]), ("false", [])])
  func aMissingRoleNamesItsUserAndPermission(isOn: String, titles: [String]) {
    let line = Self.finding(
      "weaviate/auth/forbidden",
      ["user": ["ann"], "permission": ["read_data [[Domain: data, Collection: Books, Tenant: *]]"]])
    #expect(Self.titles("AUTHORIZATION_RBAC_ENABLED=\(isOn)", line) == titles)
  }

  @Test(arguments: [("ollama/ollama", true), ("app", false)])
  func theOllamaOfTheStackIsNamed(image: String, isNamed: Bool) {
    let titles = Self.titles(
      "A=b", beside: image, Self.finding("weaviate/request/provider-refuses", [:]),
      Self.finding(
        "weaviate/api/module-on-localhost",
        ["module": ["text2vec-ollama"], "url": ["http://localhost:11434"]]))
    #expect(titles.contains { $0.hasSuffix("http://model:11434") } == isNamed)
  }
}
