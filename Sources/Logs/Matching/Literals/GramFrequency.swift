/// How often runs of four bytes (grams) occur in text, by a hash of each.
struct GramFrequency: Sendable {
  private var counts = [UInt16](repeating: 0, count: 1 << 16)

  /// Counts the grams of a text.
  mutating func add(_ text: UnsafeRawBufferPointer) {
    counts.withUnsafeMutableBufferPointer { counts in
      for offset in 0..<max(0, text.count - 3) {
        let word = text.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
        let slot = Self.slot(UInt64(UInt32(littleEndian: word)))
        if counts[slot] < .max { counts[slot] &+= 1 }
      }
    }
  }

  /// The offset of the window of a literal whose grams were counted least often.
  func rarestWindow(in literal: UnsafeRawBufferPointer, width: Int) -> Int {
    let grams = max(1, width - 3)
    func count(at offset: Int) -> Int { Int(counts[Self.slot(ByteSearch.word(literal, offset))]) }
    var sum = (0..<grams).reduce(0) { $0 + count(at: $1) }
    var best = (sum: sum, offset: 0)
    for offset in 0..<(literal.count - width) {
      sum += count(at: offset + grams) - count(at: offset)
      if sum < best.sum { best = (sum, offset + 1) }
    }
    return best.offset
  }

  @inline(__always)
  private static func slot(_ word: UInt64) -> Int {
    LiteralGroup.gramHash(word, LiteralGroup.hashFactor << 32, 48)
  }
}

extension GramFrequency {
  /// What logs are full of whatever happens.
  static let ordinary: GramFrequency = {
    var frequency = GramFrequency()
    let bytes = Array((text + text.lowercased()).utf8)
    // A field's name stands in every line, and outweighs a word that some literals share.
    for _ in 0..<16 { bytes.withUnsafeBytes { frequency.add($0) } }
    return frequency
  }()

  private static let text = """
    {"action":"startup","build_git_commit":"","build_go_version":"go1.26.8","build_image_tag":"",\
    "build_wv_version":"1.32.5","level":"debug","msg":"","time":"2026-11-23T01:00:30Z"}
    {"log":"time=\\"2026-11-23T01:00:30Z\\" level=info msg=\\"\\n","stream":"stdout","time":"
    {"level":"error","ts":"2026-11-23T01:00:30.061Z","logger":"","caller":"","message":"","error":"
    "class":"","shard":"","node":"","index":"","request":"","status":200,"method":"GET","path":"/
    2026-11-23 01:00:30.061 UTC [1] LOG:  FATAL:  ERROR:  WARNING:  STATEMENT:  DETAIL:  HINT:
    2026-11-23T01:00:30.061082869Z stdout F INFO [main] WARN ERROR DEBUG org.apache. com. java.lang.
    172.21.0.4 - - [23/Nov/2026:01:00:30 +0000] "GET / HTTP/1.1" 200 615 "-" "Mozilla/5.0 (X11;"
    2026/11/23 01:00:30 [error] 29#29: *1 while connecting to upstream, client: , server: , request:
    1:M 23 Nov 2026 01:00:30.061 *   File "/usr/local/lib/python3.12/site-packages/", line 12, in
    http://localhost:8080 https:// connection error failed to could not cannot timeout for the
    """
}
