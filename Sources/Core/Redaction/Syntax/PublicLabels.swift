/// Labels that mark a random-looking value as public: an id, a checksum or a public key.
enum PublicLabels {
  private static let labels: Set<String> = [
    "id", "ids", "uid", "uuid", "guid", "etag", "cid", "trace", "span", "request", "correlation",
    "hash", "digest", "checksum", "fingerprint", "sha", "md", "commit", "revision", "version",
    "integrity", "nonce", "name", "user", "username", "host", "node", "peer", "pod", "container",
    "cluster", "shard", "index", "tenant", "class", "collection", "job", "task", "transaction",
    "order", "file", "pubkey", "kid", "cursor",
  ]

  /// Whether the value at an index follows such a label, as in `request_id=…` and `Public key: …`.
  static func precede(_ start: Int, in bytes: [UInt8]) -> Bool {
    // An OpenSSH public key: `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5…`.
    if bytes.has("AAAA", at: start) { return true }
    let end = bytes.run(before: start, limit: 8) { $0.isOne(of: " :=\"'\\[(") }
    let first = bytes.run(before: end, limit: 40) { $0.isTokenByte || $0 == 0x20 }
    let words = SecretNames.words(of: bytes[first..<end]).suffix(2)
    guard end < start, let last = words.last else { return false }
    if last == "key" {
      return ["public", "pub", "host", "cache", "idempotency"].contains(words.first)
    }
    // `session_id` and `secret_id` are credentials.
    let label = bytes.run(before: end, limit: 40, while: \.isTokenByte)
    return labels.contains(last) && SecretNames.hint(of: bytes[label..<end]) == nil
      && words.first != "session"
  }
}
