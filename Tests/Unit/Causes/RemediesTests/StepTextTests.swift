import StackModel
import Testing

@testable import Diagnosis
@testable import Remedies

struct StepTextTests {
  private static func scope(_ name: String) -> StepScope {
    var service = DeployedService("db")
    service.isComposed = true
    service.user = name
    return StepScope(
      stack: Deployment(services: [service]), services: ["db"], found: ["path": [name]])
  }

  private static func command(_ text: String, _ value: String) -> String? {
    scope(value).command(text)
  }

  @Test(
    arguments: [
      ("cat {found.path}", "a.log", "cat a.log"),
      ("cat {found.path}", "a; touch owned", "cat 'a; touch owned'"),
      ("cat {found.path}", "it's", "cat 'it'\\''s'"),
      ("cat {found.path}", "$(id)", "cat '$(id)'"),
      ("curl localhost/{found.path}/x", "a b", "curl localhost/'a b'/x"),
      ("psql -c 'select {user}'", "shop", "psql -c 'select shop'"),
      ("{exec} ls", "-", "docker compose exec -T db ls"),
    ])
  func valuesReachTheShellAsWords(text: String, value: String, expected: String) {
    #expect(Self.command(text, value) == expected)
  }

  @Test(
    arguments: [
      ("psql -c 'select {user}'", "a b"), ("psql -c \"{user}\"", "$(id)"),
      ("cat {found.path}", "--help"), ("cat {found.path}", "a\nb"),
      ("cat {found.path}", "a\u{1b}[2J"),
      ("cat {found.other}", "a"), ("sh -c '{exec} ls'", "a"),
    ])
  func whatCannotBeAWordIsNotKnown(text: String, value: String) {
    #expect(Self.command(text, value) == nil)
  }

  @Test(
    arguments: [
      "echo ${PATH} %{http_code}", "docker inspect --format '{{.State}} {{end}}' x",
      "awk '{ print }'", "echo {",
    ])
  func otherBracesStand(text: String) {
    #expect(Self.command(text, "a") == text)
  }

  @Test func proseCallsTheUnknownByWhatItIs() {
    #expect(
      StepText("Look at {found.old-path} of {service}").prose(Self.scope("a"))
        == "Look at the old path of db")
  }

  private static func shell(_ text: String) -> Result<String, UnknownName> {
    var scope = scope("a b")
    scope.values.shell = [
      "define:show": "show() { cat {found.path}; }", "define:lost": "{missing}",
    ]
    return Result { () throws(UnknownName) in try StepText(text).command(scope) }
  }

  @Test func sharedShellTextHasItsNamesFilledIn() {
    #expect(Self.shell("{define:show}\nshow") == .success("show() { cat 'a b'; }\nshow"))
  }

  @Test func aNameThatSharedTextLacksIsTheOneNotKnown() {
    #expect(Self.shell("{define:lost}") == .failure(UnknownName(name: "missing")))
  }

  @Test func sharedShellTextStandsInNoQuotes() {
    #expect((try? Self.shell("sh -c '{define:show}'").get()) == nil)
  }
}
