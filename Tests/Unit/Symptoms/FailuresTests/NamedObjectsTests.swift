import Testing

@testable import Failures

/// The things that a line names.
struct NamedObjectsTests {
  @Test(arguments: [
    ("cannot read /etc/app/a.conf.", ["/etc/app/a.conf"]),
    ("user \"shop\" is refused by db:5432", ["shop", "db:5432"]),
    ("DB_PASSWORD is not set", ["DB_PASSWORD"]), ("unknown option --fast", ["--fast"]),
    ("needs 1.25.0", ["1.25.0"]),
  ])
  func namesAreFound(line: String, objects: [String]) {
    #expect(NamedObjects.all(in: line) == objects)
  }

  @Test(arguments: ["it doesn't work, it can't", "at 12:30 nothing", "{\"error\": 1}"])
  func otherWordsAreNoNames(line: String) {
    #expect(NamedObjects.all(in: line) == [])
  }

  @Test(arguments: [("directory '/a'", "/a"), ("line 1: ls", "ls"), ("db:5432", "db:5432")])
  func aPlaceholderGivesItsName(value: String, name: String) {
    #expect(NamedObjects.name(in: value) == name)
  }

  @Test func aSourceLocationIsNoAddress() {
    #expect(NamedObjects.all(in: "main.go:80 cannot reach db:80") == ["db:80"])
  }
}
