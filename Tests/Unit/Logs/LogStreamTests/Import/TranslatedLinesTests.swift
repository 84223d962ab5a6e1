import BuiltInPatterns
@testable import LogImport
@testable import LogStream
import Testing
import YAML

/// Systems that speak German, French or Japanese say the same as those that speak English.
struct TranslatedLinesTests {
  private static func translated(_ line: String) throws -> String? {
    try SavedFormTests.read(line).lines.first
  }

  @Test(arguments: [
    ("FATAL:  Passwort-Authentifizierung für Benutzer »orders« fehlgeschlagen", "orders"),
    (
      "FATAL:  authentification par mot de passe échouée pour l'utilisateur\u{A0} «\u{A0}orders\u{A0}»",
      "orders"
    ),
    ("FATAL:  ユーザー\"orders\"のパスワード認証に失敗しました", "orders"),
  ])
  func aWrongPasswordIsOneInEveryLanguage(_ line: String, _ user: String) throws {
    let english = "FATAL:  password authentication failed for user \"\(user)\""
    #expect(
      try Self.translated("2026-11-23 00:21:28.668 UTC [78] \(line)")
        == "2026-11-23 00:21:28.668 UTC [78] \(english)")
  }

  @Test(arguments: [
    ("open /data/x: Keine Berechtigung", "open /data/x: Permission denied"),
    ("open /data/x: Permission non accordée", "open /data/x: Permission denied"),
    ("open /data/x: 許可がありません", "open /data/x: Permission denied"),
    ("connect: Verbindungsaufbau abgelehnt", "connect: Connection refused"),
    ("sh: curl: Kommando nicht gefunden.", "sh: curl: command not found"),
  ])
  func messagesOfTheSystemAreEnglish(_ line: String, _ english: String) throws {
    #expect(try Self.translated(line) == english)
  }

  @Test func quotesStayEscapedWithinJSON() throws {
    let line = #"{"log":"FATAL:  Datenbank »a« existiert nicht\n","stream":"stderr"}"#
    #expect(
      try Self.translated(line)
        == #"{"log":"FATAL:  database \"a\" does not exist\n","stream":"stderr"}"#)
  }

  @Test func englishLinesAreNotTouched() {
    #expect(SavedFormTests.isPlain("open /data/x: Permission denied, ask for a café\n"))
    #expect(SavedFormTests.isPlain("server process (PID 78) was terminated by signal 9: Killed\n"))
  }

  @Test func everyMessageOfTheTableIsFound() {
    let rows = BuiltInPatterns.table("translations")
    #expect(rows.count > 100)
    for message in rows.flatMap({ $0.entries.dropFirst().flatMap(\.value.texts) }) {
      let isFound = Array(message.utf8).withUnsafeBytes {
        TranslatedLines.isNeeded(for: ByteText($0))
      }
      #expect(isFound, "\(message)")
    }
  }
}
