@testable import TriageCLI
import Testing

struct ComposeCommandTests {
  private struct Missing: Error {}

  private static let files = [
    "stack/compose.yaml": """
    x-env: &env
      SHARED: "1"
    services:
      a:
        image: x:${TAG}
        environment:
          <<: *env
          OWN: ${NOWHERE}
      b.c:
        image: y

    """,
    "stack/.env": "TAG=7\n",
  ]

  private func read(_ path: String) throws -> [UInt8] {
    guard let text = Self.files[path] else { throw Missing() }
    return Array(text.utf8)
  }

  @Test(
    arguments: [
      [], ["compose.yaml"], ["stack/compose.yaml"], ["stack/compose.yaml", "--set"],
      ["stack/compose.yaml", "--set", "a.X"], ["stack/compose.yaml", "--set", "z.X=1"],
      ["stack/compose.yaml", "--what", "x"], ["stack/none.yaml", "--set", "a.X=1"],
    ])
  func wrongCommandLinesAreRefused(arguments: [String]) {
    let result = ComposeFixCommand.run(arguments: arguments, readFile: read)
    #expect(result.output.isEmpty && result.errors.hasPrefix("error: ") && result.status >= 2)
  }

  @Test func wideTextIsReadLikeAnyOther() {
    func wide(_ text: String) -> [UInt8] {
      ("\u{FEFF}" + text).utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    }
    let files = [
      "compose.yaml": wide("services:\r\n  a:\r\n    image: x:${TAG}\r\n"),
      ".env": wide("TAG=7\r\n"),
    ]
    let result = ComposeShowCommand.run(arguments: ["compose.yaml"]) { path in
      guard let bytes = files[path] else { throw Missing() }
      return bytes
    }
    #expect(result.output.contains("image: x:7") && result.errors.isEmpty && result.status == 0)
  }
}
