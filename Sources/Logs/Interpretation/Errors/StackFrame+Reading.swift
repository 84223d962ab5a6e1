import Basics
package import Findings
import LogStream

/// Reads the frames of the common runtimes and compilers.
extension StackFrame {
  /// The endings of the files that a frame can name.
  package static let fileEndings: Set<String> = [
    "py", "js", "mjs", "cjs", "jsx", "ts", "mts", "tsx", "java", "kt", "scala", "groovy", "go",
    "cs",
    "fs", "vb", "php", "rb", "rake", "erb", "rs", "sql", "sh",
  ]

  /// Parts of the paths at which runtimes and package managers keep code.
  private static let libraryFolders: [StaticString] = [
    "/lib/python", "site-packages/", "dist-packages/", "node_modules/", "/vendor/", "/gems/",
    "/lib/ruby/", "/usr/local/go/", "/usr/lib/", "/usr/share/", "/pkg/mod/", "/rustc/",
    "/cargo/registry/", "/.cargo/", "/usr/local/bin/", "/toolchains/",
  ]

  /// The starts of the packages of runtimes and common frameworks, whose frames have no folder.
  private static let libraryPrefixes = [
    "java/", "javax/", "jakarta/", "jdk/", "sun/", "com/sun/", "kotlin", "scala/", "groovy/",
    "org/springframework/", "org/apache/", "org/hibernate/", "org/eclipse/", "org/postgresql/",
    "org/flywaydb/", "org/jboss/", "com/zaxxer/", "com/mysql/", "com/fasterxml/", "com/google/",
    "io/netty/", "io/quarkus/", "io/vertx/", "io/micronaut/", "reactor/", "ch/qos/", "runtime/",
    "net/http/", "library/", "internal/", "/_/src/", "com/mongodb/", "com/rabbitmq/", "io/lettuce/",
    "kafka/", "com/netflix/", "liquibase/", "feign/", "okhttp3/", "io/jsonwebtoken/", "io/grpc/",
    "io/undertow/", "io/micrometer/", "org/glassfish/", "org/mariadb/", "org/h2/", "org/yaml/",
    "org/quartz/", "com/microsoft/", "oracle/", "com/amazonaws/", "software/amazon/",
    "redis/clients/",
  ]

  private static let maxLineLength = 2000

  /// Whether the frame belongs to a runtime or a dependency.
  package var isOfLibrary: Bool {
    path.holds("@v") || Self.libraryFolders.contains { path.holds($0) }
      || Self.libraryPrefixes.contains(where: path.hasPrefix)
  }

  /// Reads the frame that a line of a log consists of or ends with; nil for any other line.
  package init?(_ logged: Substring) {
    guard logged.withBytes(Self.mayNamePlace) else { return nil }
    let text = logged.bounded(to: Self.maxLineLength).trimmed
    let readers = [
      Self.python, Self.afterAt, Self.php, Self.rust, Self.compiler, Self.requiredRuby,
      Self.atStart,
    ]
    guard let (path, rest) = readers.firstResult({ read in read(text) }),
      let number = Int(rest.prefix(9).prefix(while: \.isNumber)), number > 0,
      let dot = path.dropFirst().lastIndex(of: "."),
      Self.fileEndings.contains(String(path[dot...].dropFirst())),
      !path.holds(":"), !path.holds("<"), !path.holds(">")
    else { return nil }
    self.init(path: String(path), line: number)
  }

  /// Whether a file's ending stands before what leads to a line number; most lines have none.
  private static func mayNamePlace(_ line: ByteText) -> Bool {
    var end = 0
    while let dot = line.firstIndex(of: UInt8(ascii: "."), from: end) {
      end = line.end(from: dot + 1) { $0.isLower }
      let leadsToNumber =
        line.hasPrefix(":", at: end) || line.hasPrefix("(", at: end)
        || line.hasPrefix("\", line ", at: end) || line.hasPrefix(" on line ", at: end)
      if leadsToNumber, fileEndings.contains(line[(dot + 1)..<end].string) { return true }
    }
    return false
  }

  /// A path, and the text that begins with its line number.
  private typealias Place = (path: Substring, rest: Substring)

  private static func split(_ text: Substring, at separator: StaticString) -> Place? {
    text.range(ofBytes: separator).map { (text[..<$0.lowerBound], text[$0.upperBound...]) }
  }

  /// Reads `File "/app/shop.py", line 9, in index`.
  private static func python(_ text: Substring) -> Place? {
    guard text.hasPrefix("File \""), let place = split(text.dropFirst(6), at: "\", line ") else {
      return nil
    }
    // A compiled package has only the path of its build: `"pydantic/main.py", line 3, in pydantic.main.f`.
    let module = place.path.dropLast(3).replacing("/", with: ".")
    return place.path.holds("/") && place.rest.contains(", in \(module).") ? nil : place
  }

  /// Reads `at f (/app/a.js:7:3)`, `at a.Shop.open(Shop.java:7)` and `at F() in /A.cs:line 7`.
  private static func afterAt(_ text: Substring) -> Place? {
    // Logback names the jar of a frame, and one within the program's own is a dependency.
    guard text.hasPrefix("at "), !text.holds(".jar!/") else { return nil }
    if let (_, place) = split(text, at: ") in ") { return split(place, at: ":line ") }
    guard let open = text.lastIndex(of: "(") else {
      return text.split(separator: " ").last.flatMap {
        split($0.dropping("file://"), at: ":")
      }
    }
    guard let (path, rest) = split(text[open...].dropFirst().dropping("file://"), at: ":")
    else { return nil }
    guard text[..<open].last != " ", !path.holds("/") else { return (path, rest) }
    // A class loader or a module may stand before the package: `java.base/java.util.List.of`.
    let method = text[..<open].dropFirst(3).split(separator: "/").last ?? ""
    return ((method.split(separator: ".").dropLast(2) + [path]).joined(separator: "/")[...], rest)
  }

  /// Reads `#0 /app/a.php(7): open()`, `… in /app/a.php:7` and `… in /app/a.php on line 7`.
  private static func php(_ text: Substring) -> Place? {
    guard text.holds(".php") else { return nil }
    if text.hasPrefix("#") { return split(text, at: " ").flatMap { split($0.rest, at: "(") } }
    guard let start = text.ranges(of: " in /").last else { return nil }
    let place = text[start.lowerBound...].dropFirst(4)
    return split(place, at: " on line ") ?? split(place, at: ":")
  }

  /// `thread 'main' panicked at src/main.rs:4:5:`, and before Rust 1.73 with the message between.
  private static func rust(_ text: Substring) -> Place? {
    guard text.holds(" panicked at ") else { return nil }
    return text.split(separator: " ").last.flatMap { split($0, at: ":") }
  }

  /// Reads the place of a compile error; rustc gives it a line of its own: `--> src/a.rs:3:20`.
  private static func compiler(_ text: Substring) -> Place? {
    if text.hasPrefix("--> ") { return split(text.dropFirst(4), at: ":") }
    return CompilerError(text).map { ($0.path, $0.position) }
  }

  /// Reads `a.rb:1:in 'require': /b.rb:3: syntax error`, where the mistake is in the second file.
  private static func requiredRuby(_ text: Substring) -> Place? {
    guard text.hasSuffix("(SyntaxError)") else { return nil }
    return split(text, at: "': ").flatMap { atStart($0.rest) }
  }

  /// Reads `/a.go:8 +0x1d`, `from a.rb:3:in 'f'`, `psql:/a.sql:1: ERROR` and `/a.sh: line 4: …`.
  private static func atStart(_ text: Substring) -> Place? {
    let place = text.dropping("from ").dropping("psql:").dropping("file://")
    guard let (path, rest) = split(place, at: ":"), !path.holds(" ") else { return nil }
    if path.hasSuffix(".sh") { return (path, rest.dropping(" line").dropping(" ")) }
    let more = rest.drop(while: \.isNumber)
    // Many loggers begin each line with its place, so what follows the number decides.
    let isFrame =
      more.isEmpty || more.hasPrefix(" +0x") || more.hasPrefix(":in ")
      || path.hasSuffix(".sql") && more.hasPrefix(": ERROR")
      || path.hasSuffix(".rb") && more.holds("syntax error")
    return isFrame ? (path, rest) : nil
  }
}
