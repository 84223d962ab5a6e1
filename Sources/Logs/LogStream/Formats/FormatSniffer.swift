/// The format of a source, detected from its first bytes.
package struct SniffedFormat {
  /// Whether lines have a compose prefix; if not, a similar text belongs to the application.
  package var hasComposePrefix = false
  /// The minimum number of blanks before the bar of a prefix.
  package var prefixBlanks = 2
  /// Whether each line starts with the attributes of `docker logs --details`.
  var hasDetails = false
  /// The length of the byte order mark, if any.
  var markLength = 0
  /// The framed format, if the source is not made of lines.
  package var binary: ContainerFormat?
  /// The format of the log shipper that wrapped the lines, if any.
  package var wrapper: ContainerFormat?
  /// Why the source is not a log, if it is none.
  package var refusal: String?
}

/// Detects the format of a source from its first bytes, independent of chunk sizes.
package enum FormatSniffer {
  /// The number of bytes examined.
  package static let window = 1 << 16

  package static func sniff(_ bytes: ByteText) -> SniffedFormat {
    var format = SniffedFormat()
    if bytes.byte(0) == 0xEF, bytes.byte(1) == 0xBB, bytes.byte(2) == 0xBF { format.markLength = 3 }
    format.binary = BinaryFrame.sniff(bytes)
    if format.binary != nil { return format }
    if let refusal = nonLogContent(bytes) {
      format.refusal = refusal
      return format
    }
    var lines = LineTally()
    var at = format.markLength
    while at < bytes.count {
      let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: at) ?? bytes.count
      lines.add(bytes[bytes.end(from: at) { $0 == 0 }..<end])
      at = end + 1
    }
    format.hasComposePrefix = lines.isCompose
    format.prefixBlanks = lines.narrow > lines.prefixed ? 1 : 2
    format.hasDetails = lines.hasDetails
    format.wrapper = lines.wrapper
    return format
  }

  /// Describes content that is not a log, by magic bytes such as `SQLite format 3` or by a tenth of
  /// control characters.
  private static func nonLogContent(_ bytes: ByteText) -> String? {
    // The evidence tree decompresses files, so this data was piped or compressed twice.
    if let compression = Compression(bytes) {
      return "packed with \(compression.rawValue): name the file, or unpack it first"
    }
    if TarHeader.isOne(bytes) { return "tar archive: name the file instead of piping it" }
    if bytes.byte(0) ^ bytes.byte(1) == 1, bytes.byte(0) >= 0xFE {
      return "UTF-16 text: name the file instead of piping it"
    }
    if bytes.hasPrefix("PK\u{3}\u{4}") { return "zip archive" }
    if bytes.hasPrefix("\u{7F}ELF") { return "program" }
    if bytes.hasPrefix("SQLite format 3") { return "database" }
    var control = 0
    let count = min(bytes.count, 4096)
    for at in 0..<count {
      let byte = bytes.byte(at)
      if byte < 0x20, byte != 0x0A, byte != 0x0D, byte != 0x09, byte != 0x1B, byte != 0,
        byte != 0x08
      {
        control += 1
      }
    }
    return control * 10 > count && count >= 16 ? "binary content" : nil
  }
}

/// Counts the formats of the first lines.
private struct LineTally {
  var candidates = 0
  /// Lines with a prefix of the usual form, and those with one blank or more before the bar.
  var prefixed = 0
  var narrow = 0
  /// Those whose name ends in the number of a replica, which tables and log formats do not have.
  var numbered = 0
  /// The wrapper that most lines have.
  var wrapper: ContainerFormat? {
    wrappers.first { $0.value * 10 >= candidates * 6 }?.key
  }

  private var wrappers: [ContainerFormat: Int] = [:]
  private var hasComposeMessage = false
  private var detailed = 0
  private var attributes: [UInt8]?

  mutating func add(_ line: ByteText) {
    guard line.skippingBlanks(from: 0) < line.count else { return }
    if isComposeMessage(line) {
      hasComposeMessage = true
      return
    }
    candidates += 1
    if let prefix = ComposePrefix.parse(line, blanks: 1) {
      narrow += 1
      if ComposePrefix.isReplica(line[prefix.name]) { numbered += 1 }
      if ComposePrefix.parse(line, blanks: 2) != nil { prefixed += 1 }
    }
    addDetails(line)
    if let wrapper = WrappedJSON.detect(line) { wrappers[wrapper, default: 0] += 1 }
  }

  /// Whether most lines have a prefix such as `web-1  | `, or `web-1 | `, or nearly all have any
  /// name and a single blank.
  var isCompose: Bool {
    guard narrow > 0 else { return false }
    return max(prefixed, numbered) * 10 >= candidates * 6
      || (candidates >= 5 && narrow * 10 >= candidates * 9)
      || (hasComposeMessage && narrow * 10 >= candidates * 6)
  }

  /// Whether all lines start with the same attributes, such as `FOO=bar,tag=j1 `.
  var hasDetails: Bool {
    detailed >= 2 && detailed == candidates
  }

  /// Whether a line is compose's own, such as `Attaching to web-1`.
  private func isComposeMessage(_ line: ByteText) -> Bool {
    line.hasPrefix("Attaching to ") || line.hasPrefix(" Network ") || line.hasPrefix(" Container ")
      || line.hasPrefix(" Volume ") || line.hasPrefix("\r") || ComposeExit(line) != nil
  }

  private mutating func addDetails(_ line: ByteText) {
    let start = EngineStamp.parse(line, at: 0) == nil ? 0 : EngineStamp.length + 1
    guard let range = DetailsPrefix.parse(line, from: start) else { return }
    // `logger=settings level=info` begins a line of logfmt.
    let rest = line.dropping(range.upperBound + 1)
    let nextWord = rest[0..<(rest.firstIndex(of: UInt8(ascii: " ")) ?? rest.count)]
    if nextWord.contains("="), !line[range].contains(","), !line[range].hasPrefix("com.docker.") {
      return
    }
    let bytes = line[range].withBytes { Array($0) }
    if attributes == nil { attributes = bytes }
    if attributes == bytes { detailed += 1 }
  }
}

/// The attributes that `docker logs --details` writes before a line: `k=v,k=v `.
enum DetailsPrefix {
  /// The range of the attributes; the line follows after one blank.
  static func parse(_ line: ByteText, from start: Int) -> Range<Int>? {
    guard let end = line.firstIndex(of: UInt8(ascii: " "), from: start), end > start else {
      return nil
    }
    var equals = 0
    var commas = 0
    for at in start..<end {
      let byte = line.byte(at)
      if byte == UInt8(ascii: "=") { equals += 1 }
      if byte == UInt8(ascii: ",") { commas += 1 }
      if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "{") { return nil }
    }
    guard equals == commas + 1, line.byte(start) != UInt8(ascii: "=") else { return nil }
    let role = FieldRole(line[start..<(line.firstIndex(of: UInt8(ascii: "="), from: start) ?? end)])
    return role == nil ? start..<end : nil
  }
}
