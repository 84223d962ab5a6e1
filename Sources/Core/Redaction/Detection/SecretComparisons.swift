import Basics

/// Secrets with which a configuration or a program compares what a client sends.
extension SecretScanner {
  /// The text after the operator that ends at `sign`: `if ($http_x_admin_token != "…")`.
  func comparison(endingAt sign: Int) -> [SecretSpan] {
    guard bytes.at(sign - 1).isOne(of: "!= "), !bytes.has(" =", at: sign - 1) else { return [] }
    let end = bytes.run(before: sign, limit: 12) { $0.isOne(of: "!= \"')]}\\") }
    guard let kind = kind(ofNameBefore: end) else { return [] }
    return compared(at: bytes.run(from: sign + 1, limit: 4) { $0.isOne(of: " *") }, kind)
  }

  /// The keys of nginx's `map $http_x_api_key $client { "…" shop; }`.
  func mapKeys(at start: Int) -> [SecretSpan] {
    guard bytes.has("map $", at: start),
      let kind = kind(ofNameBefore: bytes.run(from: start + 5, limit: 64, while: \.isTokenByte))
    else { return [] }
    let end = bytes.run(from: start, limit: Self.maxValueLength) { !$0.isOne(of: "}") }
    return (start..<end).filter { bytes[$0].isOne(of: "{;\n") }.flatMap {
      compared(at: bytes.run(from: $0 + 1, limit: 64, while: \.isBlank), kind)
    }
  }

  private func kind(ofNameBefore end: Int) -> SecretKind? {
    let start = bytes.run(before: end, limit: Self.maxNameLength, while: \.isTokenByte)
    return SecretNames.hint(of: bytes[start..<end]).flatMap {
      $0.isCertain && !$0.mayBeSetting ? $0.kind : nil
    }
  }

  /// The secret at an index; a parser also compares its tokens, but with short words.
  private func compared(at start: Int, _ kind: SecretKind) -> [SecretSpan] {
    let quoted = string(at: start).flatMap { $0.isClosed ? schemeless($0.content) : nil }
    let range = quoted ?? start..<bytes.run(from: start, limit: 256, while: \.isTokenByte)
    let isSecret =
      quoted == nil
      ? SecretValues.isStrong(bytes[range])
      : kind == .password || range.count >= 8 || SecretValues.looksRandom(bytes[range])
    return isSecret ? [span(range, kind)].compactMap { $0 } : []
  }
}
