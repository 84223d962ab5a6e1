import Essentials

extension Encodable {
  /// The value as indented JSON with sorted keys and a final line feed; nil if encoding fails.
  package var prettyJSON: String? {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return (try? encoder.encode(self)).map { String(decoding: $0, as: UTF8.self) + "\n" }
  }
}
