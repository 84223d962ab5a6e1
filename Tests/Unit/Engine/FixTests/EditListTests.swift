@testable import Fixing
import Diagnosis
import Redaction
import TestSupport
import Testing

/// Edits that are written from a bundle's files, and made in the real ones.
struct EditListTests {
  private static func writer(_ before: String, _ after: String, env: String = "") -> EditListWriter
  {
    EditListWriter(
      [Remedy.EditedFile(path: "c.yml", before: Array(before.utf8), after: Array(after.utf8))],
      project: [".env": Array(env.utf8)], redactor: Redactor())
  }

  /// The real file after the printed edits.
  private static func edited(_ real: String, env: String = "", by writer: EditListWriter) throws
    -> String
  {
    let list = try EditList(parsing: Array(writer.list.lines.joined(separator: "\n").utf8))
    let files = try list.applied(to: ["c.yml": Array(real.utf8), ".env": Array(env.utf8)])
    return String(decoding: files["c.yml"] ?? [], as: UTF8.self)
  }

  @Test func aSecretOnTheLineStays() throws {
    let writer = Self.writer("u: pg://a:<password-1>@bd/x\n", "u: pg://a:<password-1>@db/x\n")
    #expect(try Self.edited("u: pg://a:p@$$'s@bd/x\n", by: writer) == "u: pg://a:p@$$'s@db/x\n")
  }

  @Test(
    arguments: [
      ("k: %\n", "Rr7-x", "Rr7-x"), ("k: pg://a:%@db\n", "R@7/x", "R%407%2Fx"),
      ("k: '%'\n", "R 7", "R 7"),
      ("k: %\n", "R$7", nil), ("k: %\n", "*R7", nil), ("k: '%'\n", "R'7", nil),
    ] as [(String, String, String?)])
  func aCopyIsSpelledForItsPlaceOrRefused(form: String, value: String, written: String?) {
    func line(_ text: String) -> String { form.replacing("%", with: text) }
    let writer = Self.writer(line("<password-2>"), line("<password-1>"), env: "PW=<password-1>\n")
    #expect(writer.isExact)
    #expect(
      (try? Self.edited(line("wrong"), env: "PW=\(value)\r\n", by: writer)) == written.map(line))
  }

  @Test func aValueThatNoFileHasCannotBeWritten() {
    #expect(!Self.writer("k: a\n", "k: <password-1>\n").isExact)
  }

  @Test(
    arguments: [
      ("x\na\nb\nc\n", "x\na\nB\nc\n"), ("a\nz\nc\n", nil), ("x\na\nb\nc\na\nb\nc\n", nil),
    ] as [(String, String?)])
  func movedLinesAreFoundOnlyIfTheyStandOnce(real: String, result: String?) {
    #expect((try? Self.edited(real, by: Self.writer("a\nb\nc\n", "a\nB\nc\n"))) == result)
  }

  @Test func lineEndsChangeIfThatIsTheRepair() throws {
    #expect(try Self.edited("a\r\nb\r\n", by: Self.writer("a\r\nb\r\n", "a\nb\n")) == "a\nb\n")
  }

  @Test(arguments: ["x", "@ a", "@ a:-1", "@ a:99999999999999999999", "@ a:LF\n+x", "@ a:1\nx"])
  func otherTextIsNoList(text: String) {
    #expect(throws: FixFailure.self) { try EditList(parsing: Array(text.utf8)) }
  }

  @Test(arguments: 0..<100)
  func anyEditIsMadeOnceAndShowsNoSecret(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let old = (0..<8).map {
      ["a\($0): é", "PASSWORD\($0): Zq7hid\($0)den", "b\($0): \u{1b}"][random.below(3)]
    }
    let new = old.enumerated().flatMap {
      [[$1], [$1], [$1, "n\($0): 1"], [$1 + " # c"], $0 == 0 ? [$1] : []][random.below(5)]
    }
    let (mark, end) = (["", "\u{FEFF}"][random.below(2)], ["\n", "\r\n"][random.below(2)])
    let texts = [old, new].map { mark + $0.joined(separator: end) + (seed % 3 == 0 ? "" : end) }
    let writer = Self.writer(texts[0], texts[1])
    #expect(writer.isExact && !writer.list.lines.joined().contains("Zq7"))
    for text in texts { #expect(try Self.edited(text, by: writer) == texts[1]) }
  }
}
