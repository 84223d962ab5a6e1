import Testing

import Matching

/// Templates of messages in lines of any case.
struct LooseTemplateTests {
  private static func values(_ template: String, _ line: String) -> [String]? {
    (try? Template(template, isLoose: true))?.looseMatch(in: FoldedText(line))?.values
      .map { "\($0.name)=\($0.text)" }
  }

  @Test("A loose template gives what its placeholders take")
  func captures() {
    #expect(
      Self.values("open {path}: permission denied", "x: open /cfg/a: Permission denied")
        == ["path=/cfg/a"])
  }

  @Test("Its parts must come in their order")
  func order() {
    #expect(Self.values("open {path}: denied", "denied: open /cfg/a") == nil)
  }

  @Test("A placeholder at the end takes one word")
  func end() {
    #expect(Self.values("unknown option {name}", "unknown option '--fast' here") == ["name=--fast"])
  }

  @Test("A placeholder at the front takes the word before")
  func front() {
    #expect(Self.values("{script}: not found", "sh: 1: serve: not found") == ["script=serve"])
  }

  @Test("Braces of the text are written twice")
  func braces() {
    #expect(Self.values("a {{b}} {c}", "A {b} d") == ["c=d"])
  }

  @Test(arguments: [
    ("refused host: 192.168.1.5:3000. Hint: allow it.", "192.168.1.5:3000"),
    ("refused host: shop.example.org.", "shop.example.org"),
    ("{\"msg\":\"refused host: a.b.\"}", "a.b"),
    ("refused host: ../a/.env.", "../a/.env"),
    ("refused host: db. See docs.example.org.", "db"),
  ])
  func aFinalDotEndsTheSentence(line: String, value: String) {
    #expect(Self.values("refused host: {host}.", line) == ["host=\(value)"])
  }

  @Test func aDotBetweenTwoNamesIsTheFirst() {
    #expect(Self.values("no table {s}.{t}", "no table shop.a.b") == ["s=shop", "t=a.b"])
  }

  @Test(arguments: [
    ("{NAME} is not set", "DB_URL is NOT-SET", true), ("{NAME} is not set", "it is not set", false),
    ("at {:host}:{:port} down", "AT my-db:80 down", true), ("port {:port}:", "port x:", false),
    ("^shop down$", "Shop Down", true), ("^shop down$", "the shop down", false),
    ("a {} b", "a \(String(repeating: "x", count: 400)) b", true),
    ("a {} b", "a \(String(repeating: "x", count: 401)) b", false),
  ])
  func kindsAnchorsAndLimitsHold(template: String, line: String, matches: Bool) {
    #expect((Self.values(template, line) != nil) == matches)
  }
}
