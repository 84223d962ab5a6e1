import Basics

/// URLs whose path is the credential: web hooks, pings, notifications and live streams.
extension SecretScanner {
  /// Web hooks whose whole path is secret: `https://hooks.slack.com/services/T0/B0/Xyz`.
  private static let knownHooks: [StaticString] = [
    "hooks.slack.com/services/", "discord.com/api/webhooks/", "discordapp.com/api/webhooks/",
    "api.telegram.org/bot",
  ]

  /// Words in such a URL, or in the name of its setting: `HC_PING_URL=https://hc-ping.com/…`.
  private static let hookCues: [StaticString] = ["hook", "ping", "notif", "rtmp", "/push/"]
  private static let hookStarts = TrigramSet(startsOf: hookCues.map(\.bytes))

  /// The secret path of the URL whose `://` is at `colon`, from its first random segment on.
  func secretPath(ofURLAt colon: Int) -> SecretSpan? {
    let start = colon + 3
    guard bytes.at(start).isAlphanumeric else { return nil }
    var end = bytes.run(from: start, limit: 512) {
      !$0.isSpace && !$0.isQuote && !$0.isOne(of: "<>,\\")
    }
    if let host = Self.knownHooks.first(where: { bytes.has($0, at: start) }) {
      let path = start + host.utf8CodeUnitCount
      return end > path ? SecretSpan(range: path..<end, kind: .webhook) : nil
    }
    end = bytes[start..<end].firstIndex { $0.isOne(of: "?#)") } ?? end
    let lead = bytes.run(before: colon, limit: Self.maxNameLength) {
      $0.isNameByte || $0.isOne(of: "=: \"'")
    }
    let cue = (lead..<end).first { index in
      // `shipping` is no ping.
      Self.hookStarts.mayBegin(at: index, of: bytes)
        && Self.hookCues.contains { bytes.has($0, at: index) }
        && !(bytes.has("ping", at: index) && bytes.at(index - 1).isLetter)
    }
    guard let cue else { return nil }
    let segments = bytes[start..<end].split(separator: UInt8(ascii: "/")).dropFirst()
    guard let key = segments.first(where: Self.isKeySegment), cue < key.startIndex else {
      return nil
    }
    return SecretSpan(range: key.startIndex..<end, kind: .webhook)
  }

  /// The secret path in a request line, which has no scheme: `POST /api/webhook/…`,
  /// `POST /bot…/sendMessage`.
  func secretPath(at slash: Int) -> SecretSpan? {
    if bytes.has("/bot", at: slash) { return bot(at: slash + 4) }
    guard bytes.has("hook", at: slash - 4) || bytes.has("hooks", at: slash - 5) else { return nil }
    let key = (slash + 1)..<bytes.run(from: slash + 1, limit: 256, while: \.isTokenByte)
    return Self.isKeySegment(bytes[key]) ? SecretSpan(range: key, kind: .webhook) : nil
  }

  /// Whether a path segment is random: `1689fa27a31afb251f7162a493`, but not `order-created`.
  private static func isKeySegment(_ segment: ArraySlice<UInt8>) -> Bool {
    guard segment.count >= 10, !ReadableText.isIdentifier(segment) else { return false }
    return SecretValues.isUUID(segment.prefix(36)) || SecretValues.looksLikeKey(segment)
      || SecretValues.isScrambled(segment)
  }
}
