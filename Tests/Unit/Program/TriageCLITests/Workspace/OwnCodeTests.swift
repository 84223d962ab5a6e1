import Foundation
import Testing

/// A stack trace leads to the line of the user's own code.
struct OwnCodeTests {
  private static let python = """
    Traceback (most recent call last):
      File "/usr/lib/python3/dist-packages/flask/app.py", line 88, in run
        view()
      File "/app/shop.py", line 2, in index
        json.loads(cart)
      File "/usr/lib/python3.11/json/__init__.py", line 339, in loads
        raise TypeError(text)
    TypeError: the JSON object must be str, not NoneType
    """
  private static let node = """
    TypeError: cart.open is not a function
        at parse (/app/node_modules/qs/index.js:40:3)
        at open (/app/shop.js:2:6)
        at Module._compile (node:internal/modules/cjs/loader:1256:14)
    """

  private static let traces: [(log: String, place: String, error: String)] = [
    (python, "/app/shop.py:2", "TypeError: the JSON object must be str, not NoneType"),
    (node, "/app/shop.js:2", "TypeError: cart.open is not a function"),
    (
      """
        File "/app/shop.py", line 9
          def start()
                     ^
      SyntaxError: expected ':'
      """, "/app/shop.py:9", "SyntaxError: expected ':'"
    ),
    (
      """
      Exception in thread "main" java.lang.NullPointerException: cart
      \tat java.base/java.util.Objects.requireNonNull(Objects.java:233)
      \tat com.acme.Shop.open(Shop.java:7)
      \tat com.acme.Shop.main(Shop.java:3)
      """, "com/acme/Shop.java:7", "NullPointerException: cart"
    ),
    (
      """
      panic: runtime error: index out of range [3] with length 0

      goroutine 1 [running]:
      github.com/acme/lib.Get(...)
      \t/go/pkg/mod/github.com/acme/lib@v1.2.0/get.go:12
      main.main()
      \t/src/main.go:8 +0x1d
      """, "/src/main.go:8", "panic: runtime error: index out of range [3] with length 0"
    ),
    (
      """
      Unhandled exception. System.DivideByZeroException: Attempted to divide by zero.
         at System.Decimal.DecCalc.VarDecDiv(DecCalc& d1, DecCalc& d2)
         at Shop.Till.Open() in /src/Till.cs:line 14
      """, "/src/Till.cs:14", "DivideByZeroException: Attempted to divide by zero."
    ),
    (
      """
      PHP Fatal error:  Uncaught DivisionByZeroError: Division by zero in /app/shop.php:5
      Stack trace:
      #0 {main}
      """, "/app/shop.php:5", "DivisionByZeroError: Division by zero"
    ),
    (
      """
      /app/shop.rb:3:in `/': divided by 0 (ZeroDivisionError)
      \tfrom /app/shop.rb:6:in `<main>'
      """, "/app/shop.rb:3", "ZeroDivisionError: divided by 0"
    ),
    (
      """
      thread 'main' panicked at src/main.rs:4:5:
      index out of bounds: the len is 0 but the index is 3
      note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
      """, "src/main.rs:4", "panic: index out of bounds: the len is 0 but the index is 3"
    ),
  ]

  private static func crashed(_ log: String) -> MadeStack {
    var stack = MadeStack()
    stack.add("api", exit: 1)
    for line in log.split(separator: "\n", omittingEmptySubsequences: false) {
      stack.log("api", at: 1, String(line))
    }
    return stack
  }

  private static func project(_ setting: String, log: String = node) throws -> MadeProject {
    let project = try MadeProject("services: {api: {image: 'shop:1', \(setting)}}")
    try project.save("api/shop.js", "const cart = {}\ncart.open()\n")
    try project.save("api/Dockerfile", "FROM node\nCOPY . /app\n")
    try project.add("api", exit: 1, log: log)
    return project
  }

  @Test(arguments: traces)
  func theErrorIsTheHeadlineAboveTheInnermostOwnFrame(log: String, place: String, error: String)
    throws
  {
    let report = try Self.crashed(log).report()
    #expect(report.prefix { $0 != "\n" }.contains(error), "\(report)")
    #expect(report.contains(place), "\(report)")
  }

  @Test func aTraceOfLibrariesAloneHasNoPlace() throws {
    let log = Self.node.replacing("/app/shop.js", with: "/app/node_modules/shop.js")
    #expect(try (Self.crashed(log).json()["code"] as? [Any])?.isEmpty == true)
  }

  @Test func theOwnFrameIsFoundInTheMiddleOfALongTraceback() throws {
    let frame = "  File \"/usr/lib/python3.11/json/decoder.py\", line 7, in go\n    go()\n"
    let frames = String(repeating: frame, count: 80)
    let log = Self.python.replacing("    view()\n", with: "    view()\n" + frames)
      .replacing("(cart)\n", with: "(cart)\n" + frames)
    #expect(try Self.crashed(log).report().contains("/app/shop.py:2"))
  }

  @Test(arguments: [("volumes: ['./api:/app']", "Restart api"), ("build: api", "Build and")])
  func aMountOrTheBuildLeadsToTheSourceLine(setting: String, step: String) throws {
    let report = try Self.project(setting).report()
    #expect(report.contains("api/shop.js:2") && report.contains("2 | cart.open()"), "\(report)")
    #expect(report.lowercased().contains(step.lowercased()), "\(report)")
    #expect(!report.contains("version of the image"))
  }

  @Test(arguments: [("TypeError", true), ("OSError", false)])
  func onlyAMistakeInTheCodeIsToBeCorrectedAtItsLine(type: String, isMistake: Bool) throws {
    let log = """
      Traceback (most recent call last):
        File "/app/shop.py", line 2, in index
          till.open()
      \(type): the till is odd
      """
    let report = try Self.project("volumes: ['./api:/app']", log: log).report()
    #expect(report.contains("Correct api/shop.py:2") == isMistake, "\(report)")
  }

  @Test func eachErrorOfAWorkingServiceHasThePathInTheProject() throws {
    let project = try MadeProject("services: {api: {image: 'shop:1', volumes: ['./api:/app']}}")
    try project.save("api/shop.js", "const cart = {}\ncart.open()\n")
    let work = String(repeating: "INFO a cart was saved\n", count: 30)
    let errors = [
      Self.node, Self.node.replacing("TypeError: cart.open", with: "RangeError: a till"),
    ]
    let log = (["listening on :8000"] + errors).map { $0 + "\n" + work }.joined()
    try project.add("api", log: log)
    let places = try project.json("errors").map { $0["place"] as? String }
    #expect(places == ["api/shop.js:2", "api/shop.js:2"])
  }

  @Test func codeOfAForeignImageIsNoProjectFile() throws {
    let project = try Self.project("init: true")
    #expect(try project.json("code").first?["file"] is NSNull)
    #expect(!project.report().contains("Correct /app"))
  }

  @Test func aLineThatWasSavedAgainIsNotShownAsTheOneThatFailed() throws {
    let project = try Self.project("volumes: ['./api:/app']")
    try project.save("api/shop.js", "const cart = {}\ncart.close()\n", at: 300)
    #expect(try project.json("code").first?["editedSince"] as? Bool == true)
    #expect(!project.report().contains("cart.close()"))
  }

  @Test func aLinkOutOfTheProjectIsNotRead() throws {
    let project = try Self.project("volumes: ['./api:/app']")
    try project.shell("printf 'a\\noutside\\n' > ../other.js && ln -sf ../../other.js api/shop.js")
    #expect(!project.report("--json").contains("outside"))
  }

  @Test func aSecretInTheSourceLineIsHidden() throws {
    let project = try Self.project("volumes: ['./api:/app']")
    try project.save("api/shop.js", "\ncart.open('postgres://shop:Kx93hiddenPw@db/shop')\n")
    let report = project.report("--json")
    #expect(report.contains("postgres:") && !report.contains("Kx93hiddenPw"))
  }
}
