/// A text with the secrets that the rules recognise in it.
///
/// The scan is most of a redaction's time. It changes nothing, so texts can be scanned on several
/// threads, and one scan serves both `learn` and `redact`.
package struct ScannedText: Sendable {
  let bytes: [UInt8]
  let spans: [SecretSpan]
}

extension Redactor {
  /// Scans a text; the result holds until the redactor is told to keep or hide something else.
  package func scan(_ bytes: [UInt8]) -> ScannedText {
    ScannedText(bytes: bytes, spans: spans(in: bytes))
  }
}
