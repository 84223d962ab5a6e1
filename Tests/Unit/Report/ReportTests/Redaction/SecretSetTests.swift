@testable import Redaction
import Foundation
import TestSupport
import Testing

/// How many secrets are missed and how much harmless text is hidden, on model-written lists of lines.
///
/// `Secrets/planted*.txt` mark each secret with ⟦ and ⟧; `Secrets/harmless*.txt` have lines that speak
/// of secrets and hold none. `↵` is a line end and `␛` is ESC.
struct SecretSetTests {
  private static func lines(_ name: String) throws -> [String] {
    let file = Repository.root.appending(path: "Tests/Unit/Report/ReportTests/Secrets/\(name).txt")
    return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map {
      String($0).replacing("↵", with: "\n").replacing("␛", with: "\u{1b}")
    }
  }

  private static func redacted(_ text: String) -> String {
    var redactor = Redactor()
    return redactor.redact(text.replacing("⟦", with: "").replacing("⟧", with: ""))
  }

  /// Whether four characters in a row of a secret are still shown.
  private static func isMissed(_ text: String) -> Bool {
    let parts = text.split(omittingEmptySubsequences: false) { $0 == "⟦" || $0 == "⟧" }
    let around = stride(from: 0, to: parts.count, by: 2).map { parts[$0] }.joined(separator: " ")
    let shown = redacted(text).replacing(/<[a-z-]+-\d+>/, with: " ")
    return stride(from: 1, to: parts.count, by: 2).contains { index in
      let secret = Array(parts[index])
      return (0...max(0, secret.count - 4)).contains { start in
        let piece = String(secret[start...].prefix(4))
        return shown.contains(piece) && !around.contains(piece)
      }
    }
  }

  @Test(arguments: [
    ("planted", 1), ("planted-forms", 1), ("planted-products", 1), ("planted-services", 3),
    ("planted-notations", 12), ("planted-logs", 4), ("planted-unseen", 7),
  ])
  func fewSecretsAreMissed(list: String, allowed: Int) throws {
    let lines = try Self.lines(list)
    let missed = lines.filter(Self.isMissed)
    #expect(lines.count > 140)
    #expect(missed.count <= allowed, "\(missed)")
  }

  @Test(arguments: [
    ("harmless", 1), ("harmless-forms", 0), ("harmless-products", 2), ("harmless-services", 0),
    ("harmless-notations", 9), ("harmless-logs", 1), ("harmless-unseen", 2),
  ])
  func littleHarmlessTextIsHidden(list: String, allowed: Int) throws {
    let lines = try Self.lines(list)
    let harmed = lines.filter { Self.redacted($0) != $0 }
    #expect(lines.count >= 80)
    #expect(harmed.count <= allowed, "\(harmed)")
  }

  @Test(arguments: [
    "planted", "planted-forms", "planted-products", "planted-services", "planted-notations",
  ])
  func aLineInsideJSONStaysJSON(list: String) throws {
    let broken = try Self.lines(list).filter { line in
      let json = String(decoding: try JSONEncoder().encode([line, "next"]), as: UTF8.self)
      let shown = try? JSONDecoder().decode([String].self, from: Data(Self.redacted(json).utf8))
      return shown?.last != "next"
    }
    #expect(broken == [])
  }
}
