import Basics

/// An index of recognised secrets, to find them again where nothing marks them.
struct KnownSecrets: Sendable {
  /// One encoding of a secret.
  private struct Form: Sendable {
    let bytes: [UInt8]
    let secret: [UInt8]
  }

  private static let keyLength = 4  // bytes; every form is longer
  private static let maxCutLength = 128  // bytes of a secret that are looked for beside a cut
  /// An input full of secrets must not grow the index without bound.
  private var maxForms = 4096
  private static let maxFormsOfSecret = 16
  private var forms: [UInt32: [Form]] = [:]
  /// The same forms by their last bytes.
  private var byEnd: [UInt32: [Form]] = [:]
  /// A prefilter by the hash of a form's first bytes.
  private var mayBegin = [Bool](repeating: false, count: 1 << 15)
  private var count = 0

  /// Raises the bound by what one secret may take.
  mutating func makeRoom() { maxForms += Self.maxFormsOfSecret }

  /// Remembers a secret and its encodings.
  mutating func add(_ secret: [UInt8]) {
    var all: Set<[UInt8]> = [secret, Self.jsonEscaped(secret)]
    let text = String(decoding: secret, as: UTF8.self)
    all.formUnion([Array(text.utf8), Array(text.percentEncoded.utf8)])
    if secret.contains(UInt8(ascii: "$")) {
      // Compose writes a dollar sign twice.
      all.insert(Array(text.replacing("$$", with: "$").utf8))
      all.insert(Array(text.replacing("$", with: "$$").utf8))
    }
    if let plain = SecretScanner.unescaped(secret) { all.insert(plain) }
    all.formUnion([Self.htmlSafeJSON(secret), secret.percentDecoded])
    for core in Base64.cores(of: secret) where core.count >= 8 {
      all.insert(core)
      all.insert(Base64.urlSafe(core))
    }
    for form in all { add(form, of: secret) }
  }

  /// Remembers one encoding of a secret.
  mutating func add(_ form: [UInt8], of secret: [UInt8]) {
    guard form.count > Self.keyLength, count < maxForms else { return }
    let key = Self.key(form, 0)
    let entry = Form(bytes: form, secret: secret)
    forms[key, default: []].append(entry)
    mayBegin[Self.slot(key)] = true
    byEnd[Self.key(form, form.count - Self.keyLength), default: []].append(entry)
    count += 1
  }

  /// The known secret of which a text is a form.
  func secret(of text: [UInt8]) -> [UInt8]? {
    guard text.count > Self.keyLength else { return nil }
    return forms[Self.key(text, 0)]?.first { $0.bytes == text }?.secret
  }

  /// The ranges of known secrets, whole or up to the `…` of a shortened text.
  func occurrences(in bytes: [UInt8]) -> [(Range<Int>, [UInt8])] {
    guard !forms.isEmpty, bytes.count > Self.keyLength else { return [] }
    return whole(in: bytes) + cut(in: bytes)
  }

  /// The beginnings of random-looking secrets before a `…`, and their ends after one:
  /// `tried Walnut49…`.
  private func cut(in bytes: [UInt8]) -> [(Range<Int>, [UInt8])] {
    var found: [(Range<Int>, [UInt8])] = []
    for mark in bytes.next(oneOf: "…", from: 0)..<bytes.count
    where bytes[mark] == 0xE2 && bytes[mark...].starts(with: "…".utf8) {
      let end = mark > 0 && bytes[mark - 1] == 0x20 ? mark - 1 : mark
      let start = min(bytes.count, bytes.has(" ", at: mark + 3) ? mark + 4 : mark + 3)
      for length in (Self.keyLength...Self.maxCutLength).reversed() {
        if length <= end, case let part = bytes[(end - length)..<end],
          let form = forms[Self.key(bytes, part.startIndex)]?.first(where: {
            $0.bytes.starts(with: part)
          }),
          SecretValues.looksRandom(form.secret[...])
        {
          found.append((part.indices, form.secret))
        }
        if start + length <= bytes.count, case let part = bytes[start..<(start + length)],
          let form = byEnd[Self.key(bytes, part.endIndex - Self.keyLength)]?.first(where: {
            $0.bytes.suffix(length) == part
          }),
          SecretValues.looksRandom(form.secret[...])
        {
          found.append((part.indices, form.secret))
        }
      }
    }
    return found
  }

  /// The longest known form at each index, without overlap.
  private func whole(in bytes: [UInt8]) -> [(Range<Int>, [UInt8])] {
    var found: [(Range<Int>, [UInt8])] = []
    var index = 0
    while let next = nextCandidate(in: bytes, from: index) {
      index = next
      guard let candidates = forms[Self.key(bytes, index)] else {
        index += 1
        continue
      }
      let longest = candidates.filter { bytes[index...].starts(with: $0.bytes) }
        .max { $0.bytes.count < $1.bytes.count }
      if let longest {
        found.append((index..<(index + longest.bytes.count), longest.secret))
        index += longest.bytes.count
      } else {
        index += 1
      }
    }
    return found
  }

  /// The first index from `start` on that passes the prefilter.
  private func nextCandidate(in bytes: [UInt8], from start: Int) -> Int? {
    bytes.withUnsafeBytes { text in
      (start..<max(start, text.count - Self.keyLength)).first { index in
        mayBegin[Self.slot(text.loadUnaligned(fromByteOffset: index, as: UInt32.self).bigEndian)]
      }
    }
  }

  private static func key(_ bytes: [UInt8], _ start: Int) -> UInt32 {
    UInt32(bytes[start]) << 24 | UInt32(bytes[start + 1]) << 16 | UInt32(bytes[start + 2]) << 8
      | UInt32(bytes[start + 3])
  }

  private static func slot(_ key: UInt32) -> Int { Int((key &* 0x9E37_79B1) >> 17) }

  /// The text as Go's JSON encoder, and so Docker's `json-file` driver, escapes it.
  private static func htmlSafeJSON(_ bytes: [UInt8]) -> [UInt8] {
    jsonEscaped(bytes).flatMap { byte in
      "<>&".utf8.contains(byte) ? Array("\\u00\(String(byte, radix: 16))".utf8) : [byte]
    }
  }

  private static func jsonEscaped(_ bytes: [UInt8]) -> [UInt8] {
    bytes.flatMap { $0.isOne(of: "\"\\") ? [UInt8(ascii: "\\"), $0] : [$0] }
  }
}
