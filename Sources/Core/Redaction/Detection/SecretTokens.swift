import Basics

/// Secrets recognised by their format: a known prefix and enough random characters.
enum SecretTokens {
  private struct Shape: Sendable {
    let prefix: [UInt8]
    let kind: SecretKind
    /// The minimum number of characters after the prefix.
    let body: Int
    /// Whether the body may hold dots (`ya29.`, `SG.`, JWT).
    let allowsDots: Bool

    init(_ prefix: String, _ kind: SecretKind, _ body: Int, allowsDots: Bool = false) {
      self.prefix = Array(prefix.utf8)
      self.kind = kind
      self.body = body
      self.allowsDots = allowsDots
    }
  }

  /// Prefixes as their issuers document them; longer ones first, so that they win.
  private static let shapes: [UInt8: [Shape]] = Dictionary(
    grouping: [
      Shape("sk-ant-", .anthropicKey, 16), Shape("sk-proj-", .openAIKey, 16),
      Shape("sk-svcacct-", .openAIKey, 16), Shape("sk-or-", .apiKey, 16),
      Shape("sk-", .openAIKey, 20), Shape("sk_live_", .apiKey, 16), Shape("sk_test_", .apiKey, 16),
      Shape("rk_live_", .apiKey, 16), Shape("AKIA", .awsKey, 16), Shape("ASIA", .awsKey, 16),
      Shape("AIza", .googleKey, 30), Shape("ya29.", .googleKey, 20, allowsDots: true),
      Shape("GOCSPX-", .googleKey, 20), Shape("hf_", .huggingFaceToken, 20),
      Shape("api_org_", .huggingFaceToken, 20), Shape("ghp_", .githubToken, 20),
      Shape("gho_", .githubToken, 20), Shape("ghu_", .githubToken, 20),
      Shape("ghs_", .githubToken, 20), Shape("ghr_", .githubToken, 20),
      Shape("github_pat_", .githubToken, 20), Shape("glpat-", .gitlabToken, 16),
      Shape("gldt-", .gitlabToken, 16), Shape("glrt-", .gitlabToken, 16),
      Shape("xoxb-", .slackToken, 10), Shape("xoxp-", .slackToken, 10),
      Shape("xoxa-", .slackToken, 10), Shape("xoxr-", .slackToken, 10),
      Shape("xoxs-", .slackToken, 10), Shape("xapp-", .slackToken, 10),
      Shape("npm_", .token, 30), Shape("pypi-", .token, 30), Shape("dckr_pat_", .token, 20),
      Shape("dop_v1_", .token, 30), Shape("SG.", .apiKey, 30, allowsDots: true),
      Shape("jina_", .apiKey, 24), Shape("pa-", .apiKey, 36), Shape("nvapi-", .apiKey, 30),
      Shape("gsk_", .apiKey, 30), Shape("r8_", .apiKey, 30), Shape("pplx-", .apiKey, 30),
      Shape("xai-", .apiKey, 30), Shape("hvs.", .token, 20), Shape("lin_api_", .apiKey, 20),
      Shape("shpat_", .token, 20), Shape("AGE-SECRET-KEY-", .privateKey, 20),
      Shape("eyJ", .jwt, 20, allowsDots: true), Shape("sk-admin-", .openAIKey, 16),
      Shape("whsec_", .secret, 20), Shape("rk_test_", .apiKey, 16), Shape("pk_live_", .apiKey, 16),
      Shape("glcbt-", .gitlabToken, 16), Shape("glft-", .gitlabToken, 16),
      Shape("gloas-", .gitlabToken, 16), Shape("glptt-", .gitlabToken, 16),
      Shape("glagent-", .gitlabToken, 16), Shape("glsoat-", .gitlabToken, 16),
      Shape("xoxe.", .slackToken, 10, allowsDots: true), Shape("xoxe-", .slackToken, 10),
      Shape("glsa_", .token, 20), Shape("glc_", .token, 30), Shape("NRAK-", .apiKey, 20),
      Shape("dp.st.", .token, 20, allowsDots: true), Shape("dp.pt.", .token, 20, allowsDots: true),
      Shape("ntn_", .token, 30), Shape("secret_", .secret, 36), Shape("rubygems_", .apiKey, 30),
      Shape("pul-", .token, 36), Shape("sbp_", .token, 36), Shape("dapi", .token, 32),
      Shape("pscale_tkn_", .token, 30), Shape("pscale_pw_", .password, 30),
      Shape("PMAK-", .apiKey, 30), Shape("sq0atp-", .token, 20), Shape("sq0csp-", .secret, 30),
      Shape("ATATT3", .token, 40), Shape("ATCTT3", .token, 40), Shape("1//0", .googleKey, 40),
      Shape("SK", .apiKey, 32), Shape("pat", .token, 70, allowsDots: true),
      Shape("lsv2_", .apiKey, 30), Shape("tskey-", .token, 16), Shape("key-", .apiKey, 32),
      Shape("SWMTKN-1-", .token, 40), Shape("hvb.", .token, 20), Shape("dor_v1_", .token, 30),
      Shape("doo_v1_", .token, 30), Shape("EAAA", .token, 60), Shape("shpss_", .secret, 20),
      Shape("shpca_", .token, 20), Shape("sntrys_", .token, 30), Shape("figd_", .token, 30),
      Shape("fly_", .token, 30), Shape("tvly-", .apiKey, 20), Shape("fw_", .apiKey, 22),
      Shape("csk-", .apiKey, 30), Shape("phc_", .apiKey, 30), Shape("phx_", .apiKey, 30),
    ]
  ) { $0.prefix[0] }

  private static let prefixStarts = TrigramSet(startsOf: shapes.values.joined().map(\.prefix))
  /// No token without a prefix begins with a shorter word.
  private static let minUnprefixedLength = 18

  /// The secret that begins at `start`, where a word must begin.
  static func span(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    if prefixStarts.mayBegin(at: start, of: bytes), let span = prefixed(in: bytes, at: start) {
      return span
    }
    guard
      bytes.endOfWord(from: start, with: "_-", limit: minUnprefixedLength) - start
        == minUnprefixedLength
    else { return nil }
    return generated(in: bytes, at: start) ?? discordToken(in: bytes, at: start)
      ?? mailchimpKey(in: bytes, at: start)
  }

  /// A Mailchimp key: 32 hexadecimal digits and a data centre such as `-us12`.
  private static func mailchimpKey(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    let body = bytes.run(from: start, limit: 33) { $0.isHexDigit }
    guard body - start == 32, bytes.has("-us", at: body),
      case let end = bytes.run(from: body + 3, limit: 3, while: \.isDigit), end > body + 3,
      !bytes.at(end).isTokenByte
    else { return nil }
    return SecretSpan(range: start..<end, kind: .apiKey)
  }

  /// A long random word without a prefix or a public label:
  /// `value=Hk7Rt2mPq9XvLs4NcWz8YbHd1JfUe6Ko`.
  ///
  /// Hexadecimal ids do not count.
  private static func generated(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    let end = bytes.run(from: start, limit: 129) { $0.isTokenByte }
    guard (32...128).contains(end - start), SecretValues.looksGenerated(bytes[start..<end]),
      !bytes[start..<end].split(whereSeparator: { !$0.isAlphanumeric }).contains(where: { part in
        part.count >= 4 && part.allSatisfy { $0.isLower }
      }),
      // A lock file's checksum is public.
      !bytes.has("sha512-", at: start), !bytes.has("sha384-", at: start),
      !bytes.has("sha256-", at: start),
      // A part of a path, an address or a longer text in base64 is something else.
      !bytes.at(end).isOne(of: "/+.@("), !bytes.at(start - 1).isOne(of: "+.-"),
      !PublicLabels.precede(start, in: bytes)
    else { return nil }
    return SecretSpan(range: start..<end, kind: .secret)
  }

  /// A Discord token: three random words joined by dots.
  private static func discordToken(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    let first = bytes.run(from: start, limit: 40) { $0.isTokenByte }
    guard (18...32).contains(first - start), bytes.has(".", at: first),
      case let second = bytes.run(from: first + 1, limit: 8, while: \.isTokenByte),
      second - first == 7, bytes.has(".", at: second),
      case let end = bytes.run(from: second + 1, limit: 64, while: \.isTokenByte),
      end - second > 26, SecretValues.looksGenerated(bytes[start..<end])
    else { return nil }
    return SecretSpan(range: start..<end, kind: .token)
  }

  /// A token with an issuer's prefix and at least one digit: `sk-abcdefghij0123456789abcdef`.
  private static func prefixed(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    guard let candidates = shapes[bytes[start]] else { return nil }
    for shape in candidates where bytes[start...].starts(with: shape.prefix) {
      let body = start + shape.prefix.count
      let end = bytes.run(from: body) {
        $0.isTokenByte || (shape.allowsDots && $0 == UInt8(ascii: "."))
      }
      // A sample may end in the middle of a key; its first characters are no less a secret.
      let isCut = bytes[end...].starts(with: "…".utf8)
      guard end - body >= (isCut ? 6 : shape.body), bytes[body..<end].contains(where: \.isDigit)
      else { continue }
      if shape.kind == .jwt, !isCut, bytes[body..<end].count(where: { $0 == 0x2e }) < 2 { continue }
      var last = end
      while last > body, bytes[last - 1] == UInt8(ascii: ".") { last -= 1 }
      return SecretSpan(range: start..<last, kind: shape.kind)
    }
    return nil
  }
}
