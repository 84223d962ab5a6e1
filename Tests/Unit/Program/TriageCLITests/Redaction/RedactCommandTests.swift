@testable import Analysis
import LogStream
@testable import Intake
@testable import TriageCLI
import TestSupport
import Testing

/// `logtriage redact`: a text for a ticket.
struct RedactCommandTests {
  private static func redact(_ text: String) -> CommandLineProgram.Outcome {
    RedactCommand.run(arguments: ["-"]) { _ in Array(text.utf8) }
  }

  @Test func secretsGoAndTheRestStaysToTheByte() {
    let outcome = Self.redact("a\r\n\tPOSTGRES_PASSWORD=hunter2xyz\n\u{e9} last line")
    #expect(outcome.output == "a\r\n\tPOSTGRES_PASSWORD=<password-1>\n\u{e9} last line")
    #expect(outcome.errors == "note: hidden: 1 password\n")
  }

  @Test func aPasswordIsAlsoHiddenWhereItStandsBareBefore() {
    let outcome = Self.redact("tried S3cr3tS3cr3t!9\nDB_PASSWORD=S3cr3tS3cr3t!9\n")
    #expect(!outcome.output.contains("S3cr3t"))
  }

  @Test(arguments: ["", "plain text\n", "level=info msg=\"shard ready\" took=3ms\n"])
  func aTextWithoutSecretsIsUnchanged(text: String) {
    let outcome = Self.redact(text)
    #expect(outcome.output == text)
    #expect(outcome.errors == "note: hidden: nothing\n")
  }

  private static let secretLine = "DB_PASSWORD=Walnut49c258e\n"

  private static func redact(bytes: [UInt8], _ options: [String] = []) -> CommandLineProgram.Outcome
  {
    RedactCommand.run(arguments: ["-"] + options) { _ in bytes }
  }

  private static func wide(_ text: String, isBigEndian: Bool = false) -> [UInt8] {
    text.utf16.flatMap { unit -> [UInt8] in
      let pair = [UInt8(unit & 0xFF), UInt8(unit >> 8)]
      return isBigEndian ? pair.reversed() : pair
    }
  }

  /// What a shell command makes of the file `a.log`, which holds a password.
  private static func made(by command: String) throws -> [UInt8] {
    let folder = try TemporaryFolder()
    try folder.write("a.log", secretLine)
    try #require(try folder.shell("(\(command)) > out") == 0)
    return try CommandLineProgram.readFile(folder.path + "/out")
  }

  @Test(arguments: [false, true])
  func utf16IsConverted(isBigEndian: Bool) {
    let outcome = Self.redact(
      bytes: Self.wide("\u{feff}" + Self.secretLine, isBigEndian: isBigEndian))
    #expect(outcome.output == "DB_PASSWORD=<password-1>\n")
    #expect(outcome.errors.contains("the output is UTF-8"))
  }

  @Test func aCompressedLogIsUnpacked() throws {
    let outcome = Self.redact(bytes: try Self.made(by: "gzip -c a.log"))
    #expect(outcome.output == "DB_PASSWORD=<password-1>\n")
    #expect(outcome.status == 0)
  }

  @Test func plainTextIsNotWrittenUnderACompressedName() throws {
    let folder = try TemporaryFolder()
    let outcome = Self.redact(
      bytes: try Self.made(by: "gzip -c a.log"), ["-o", folder.path + "/b.gz"])
    #expect(outcome.status == 2)
    #expect(try folder.shell("test -e b.gz") == 1)
  }

  @Test(arguments: [
    ("tar c a.log", "an archive"), ("tar cz a.log", "an archive"),
    ("printf 'PK\\3\\4'; cat a.log", "an archive"),
    ("cat a.log; gzip -c a.log", "-:2: not redacted: compressed data"),
    ("gzip -c a.log | gzip", "not redacted"), ("gzip -c a.log | head -c 30", "cannot be read"),
    ("printf '\\1\\0\\0\\0\\0\\0\\0\\32'; cat a.log", "a binary log"),
  ])
  func whatCannotBeReadIsRefused(command: String, reason: String) throws {
    let outcome = Self.redact(bytes: try Self.made(by: command))
    #expect(outcome.output.isEmpty)
    #expect(outcome.errors.contains(reason))
    #expect(outcome.status == 3)
  }

  @Test(arguments: ["", "first line\n"])
  func utf16WithoutALeadingMarkIsRefused(before: String) {
    let outcome = Self.redact(bytes: Array(before.utf8) + Self.wide(Self.secretLine))
    #expect(outcome.output.isEmpty)
    #expect(outcome.errors.contains("UTF-16"))
  }

  @Test(arguments: 0..<8)
  func randomBytesAreRefused(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let bytes = (0..<5000).map { _ in UInt8(random.below(256)) }
    #expect(Self.redact(bytes: Array(Self.secretLine.utf8) + bytes).status == 3)
  }

  @Test(arguments: [
    String(repeating: "\0", count: 3000), "a\n\0\0\0\0\0\0\0\0\0\0\n", "A=1\0B=2\0",
    "\u{1b}[31m\u{65e5}\u{672c}\u{8a9e}\u{1b}[0m\u{7}\r\n", "bad request \u{16}\u{3}\u{1}\n",
  ])
  func aLogWithSomeControlBytesIsText(before: String) {
    #expect(Self.redact(before + Self.secretLine).output == before + "DB_PASSWORD=<password-1>\n")
  }

  private static func pieces(_ text: String, size: Int) throws -> [String] {
    var pieces = TextPieces(MemorySource(text), size: size)
    var all: [String] = []
    while let piece = try pieces.next() { all.append(String(decoding: piece, as: UTF8.self)) }
    return all
  }

  @Test(arguments: [1, 7, 40, 1000])
  func piecesAreWholeLinesAndNothingIsLost(size: Int) throws {
    let text = (0..<50).map { "line \($0)\n" }.joined()
    let pieces = try Self.pieces(text, size: size)
    #expect(pieces.joined() == text)
    #expect(size < 8 || pieces.dropLast().allSatisfy { $0.hasSuffix("\n") })
  }

  @Test func aKeyStaysInOnePiece() throws {
    let key =
      "-----BEGIN PRIVATE KEY-----\n" + String(repeating: "MIIEabcd\n", count: 5)
      + "-----END PRIVATE KEY-----\n"
    let pieces = try Self.pieces("x\n" + key + "y\n", size: 40)
    #expect(pieces.contains { $0.contains(key) })
  }

  @Test func aBlockWithoutAnEndDoesNotHoldTheFileTogether() throws {
    let text = "-----BEGIN X-----\n" + String(repeating: "line\n", count: 100)
    #expect(try Self.pieces(text, size: 10).count > 5)
  }
}
