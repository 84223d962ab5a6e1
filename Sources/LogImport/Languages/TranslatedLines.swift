import LogStream

/// Puts messages of German, French and Japanese systems into English.
struct TranslatedLines: LineRewriter {
  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    let phrases = Self.phrases(for: line)
    var from = 0
    while let found = phrases.find(line, from: from) {
      output.bytes.append(line[from..<found.range.lowerBound])
      for part in found.phrase.english {
        switch part {
        case .literal(let bytes): bytes.withUnsafeBytes { output.bytes.append(ByteText($0)) }
        case .free(let place): output.bytes.append(line[found.free[place]])
        }
      }
      from = found.range.upperBound
    }
    output.add(line.dropping(from), from: number)
  }

  private static let shortText = 1 << 14
  /// Words of which one stands in each message that has no letters but English ones.
  private static let signs: [StaticString] = [
    "nicht", "Keine ", "Datei", "Verzeichnis", "Verbindung", "Datenbank", "verwendet", "konnte ",
    "ehler", "FEHLER", "WARNUNG", "PANIK", "rreur", "ERREUR", "dossier", "fichier", "invalide",
    "permise", "introuvable", "Ressource t", "Nom ou", "Struktur", "structure a", "ATTENTION:  ",
  ]

  /// Whether one of the messages stands in a text.
  static func isNeeded(for text: ByteText) -> Bool {
    // The phrases need not be read for a short text in English.
    if text.count < shortText, text.isASCII, !signs.contains(where: { text.contains($0) }) {
      return false
    }
    return phrases(for: text).find(text, from: 0) != nil
  }

  private static func phrases(for text: ByteText) -> ForeignPhrases {
    let object = text.firstIndex(of: "{\"").map { $0 < 300 } ?? false
    return object ? .escaped : .plain
  }
}
