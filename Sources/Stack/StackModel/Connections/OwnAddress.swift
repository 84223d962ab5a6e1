import BuiltInPatterns

/// Recognizes settings that hold a service's own address, or one that only browsers use.
enum OwnAddress {
  /// Whole keys, as in `APP_URL: 'http://localhost:5432'`.
  private static let ownNames = Set(BuiltInPatterns.words("address/own-names"))
  /// Parts of keys, as in `KAFKA_ADVERTISED_LISTENERS`.
  private static let ownWords = BuiltInPatterns.words("address/own-words")
  /// Prefixes of addresses that a browser uses, as in `VITE_BACKEND_URL`.
  private static let browserPrefixes = ["VITE_", "REACT_APP_", "VUE_APP_", "NUXT_"]
  private static let peerWords = BuiltInPatterns.words("address/peer-words")

  /// Whether a key never holds the address of a peer.
  static func isOwn(_ words: [String]) -> Bool {
    let name = words.joined(separator: "_")
    return ownWords.contains { name.contains($0) }
      || browserPrefixes.contains { name.hasPrefix($0) }
  }

  /// Whether a key holds the service's own address, unless something shows otherwise.
  static func isUsuallyOwn(_ words: [String]) -> Bool {
    ownNames.contains(words.joined(separator: "_"))
  }

  /// Whether `host:port` under this key is a peer's address: `KAFKA_BROKERS: 'k:9092'`.
  static func mayBePeer(_ words: [String]) -> Bool {
    let name = words.joined(separator: "_")
    return peerWords.contains { name.contains($0) }
  }
}
