import Foundation
import Testing

/// What real runtimes and compilers print leads to the mistake in a mounted file.
struct RuntimeOutputTests {
  private static let mistakes: [(file: String, headline: String, log: String)] = [
    ("main.go", "compile error: undefined: d", "# shop\n./main.go:2:9: undefined: d"),
    (
      "src/com/acme/Cart.java", "compile error: cannot find symbol",
      """
      src/com/acme/Cart.java:2: error: cannot find symbol
          return cod.length();
                 ^
        symbol:   variable cod
        location: class Cart
      1 error
      """
    ),
    (
      "Cart.cs", "compile error: CS0103: The name 'cod' does not exist in the current context",
      """
      /app/Cart.cs(2,12): error CS0103: The name 'cod' does not exist in the current context [/app/shop.csproj]
      The build failed. Fix the build errors and run again.
      """
    ),
    (
      "src/com/acme/Cart.java", "NullPointerException: Cannot invoke",
      """
      Exception in thread "main" java.lang.IllegalStateException: cannot price the cart
      \tat com.acme.Main.main(Main.java:6)
      Caused by: java.lang.NullPointerException: Cannot invoke "String.length()" because "<parameter1>" is null
      \tat com.acme.Cart.lambda$total$0(Cart.java:2)
      \tat java.base/java.util.stream.ReferencePipeline$3$1.accept(ReferencePipeline.java:197)
      \tat com.acme.Main.main(Main.java:5)
      """
    ),
    (
      "lib/cart.rb", "SyntaxError: syntax error, unexpected",
      """
      app.rb:1:in `require_relative': /app/lib/cart.rb:2: syntax error, unexpected `end', expecting '}' (SyntaxError)
      \tfrom app.rb:1:in `<main>'
      """
    ),
    (
      "src/main.rs", "compile error: cannot find value `w` in this scope",
      """
      error[E0425]: cannot find value `w` in this scope
       --> src/main.rs:2:20
        |
      2 |     println!("{}", w[0]);
        |                    ^
        |
      help: a local variable with a similar name exists
        |
      2 -     println!("{}", w[0]);
      2 +     println!("{}", v[0]);
        |

      error: aborting due to 1 previous error

      For more information about this error, try `rustc --explain E0425`.
      """
    ),
    (
      "main.go", "panic: assignment to entry in nil map",
      """
      2026/01/05 10:00:00 http: panic serving 127.0.0.1:56928: assignment to entry in nil map
      goroutine 7 [running]:
      net/http.(*conn).serve.func1()
      \t/usr/lib/go-1.19/src/net/http/server.go:1850 +0xbf
      main.main.func1({0x3b?, 0xffffffffffffffff?}, 0x4a6693?)
      \t/app/main.go:2 +0x30
      """
    ),
    ("lib/cart.php", "Error: Call to undefined function count_items()", php("count_items")),
  ]

  private static func php(_ function: String) -> String {
    """
    PHP Fatal error:  Uncaught Error: Call to undefined function \(function)() in /app/lib/cart.php:2
    Stack trace:
    #0 /app/index.php(4): total()
    #1 {main}
      thrown in /app/lib/cart.php on line 2
    """
  }

  private static func report(_ file: String, _ log: String) throws -> String {
    let project = try MadeProject("services: {api: {image: 'shop:1', volumes: ['./api:/app']}}")
    try project.save("api/" + file, "first\nthe mistake\n")
    try project.add("api", exit: 1, log: log)
    return project.report()
  }

  @Test(arguments: [true, false])
  func aBuildIsReadFromAPipe(hasFailed: Bool) throws {
    let project = try MadeProject("services: {}")
    let end =
      hasFailed ? "The command '/bin/sh -c pip install flask' returned a non-zero code: 127" : ""
    try project.save(
      "output",
      """
       Image shop-api Building
      Step 1/2 : FROM debian
      Step 2/2 : RUN pip install flask
      /bin/sh: 1: pip: not found
      \(end)

      """)
    let program = try #require(BuiltProgram.url).path
    let status = try project.shell("cat output | '\(program)' 2>&1 | grep -q 'Build step 2/2'")
    #expect((status == 0) == hasFailed)
  }

  @Test func theThrowStatementThatNodeQuotesIsNotTheError() throws {
    let project = try MadeProject("services: {}")
    try project.save(
      "api.log",
      """
      /app/lib/cart.js:2
        throw new Error('the cart is closed')
              ^

      Error: the cart is closed
          at exports.total (/app/lib/cart.js:2:9)
          at listOnTimeout (node:internal/timers:581:17)

      Node.js v20.20.2
      """)
    let program = try #require(BuiltProgram.url).path
    #expect(
      try project.shell("'\(program)' api.log --json | grep -q 'error.*: *.Error: the cart'") == 0)
  }

  @Test(arguments: mistakes)
  func theErrorIsTheHeadlineAboveItsFile(file: String, headline: String, log: String) throws {
    let report = try Self.report(file, log)
    #expect(report.prefix { $0 != "\n" }.contains(headline), "\(report)")
    #expect(report.contains("api/\(file):2"), "\(report)")
  }

  @Test(arguments: [
    ("main.go", "main.go:2: cannot open the till"),
    ("Cart.java", "Cart.java:2: warning: [removal] Integer(int) has been deprecated"),
    ("lib/cart.php", php("mysqli_connect")), ("lib/cart.php", php(#"App\Cart\mb_strlen"#)),
  ])
  func aLoggedPlaceOrAMissingExtensionIsNoMistakeInTheFile(file: String, log: String) throws {
    let report = try Self.report(file, log)
    #expect(!report.contains("Correct api/"), "\(report)")
  }
}
