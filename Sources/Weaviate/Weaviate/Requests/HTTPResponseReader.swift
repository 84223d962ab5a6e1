import Basics

/// Reads one HTTP/1.1 response from bytes as they arrive (RFC 9112), in bounded memory.
///
/// The body is delimited by chunks, by Content-Length, or by the end of the connection. Interim
/// responses (1xx) are skipped. Redirects and content encodings are not handled.
struct HTTPResponseReader {
  /// The state after some input.
  enum Progress: Equatable {
    case incomplete
    case complete
    case failed(HTTPFailure)
  }

  private enum Part: Equatable {
    case head
    case counted(Int)
    case chunkSize
    case chunk(Int)
    case chunkEnd
    case trailer
    case untilClose
    case done
  }

  private(set) var status = 0
  private(set) var body: [UInt8] = []
  private let maxBodyBytes: Int
  private var buffer: [UInt8] = []
  private var offset = 0
  private var part = Part.head

  /// The maximum size of the status line and headers, or of a trailer.
  private static let maxHeadBytes = 64 << 10
  /// The maximum length of the line with a chunk's size and extensions.
  private static let maxSizeLineLength = 4096

  init(maxBodyBytes: Int) {
    self.maxBodyBytes = maxBodyBytes
  }

  /// Parses the bytes that arrived.
  mutating func append(_ bytes: some Sequence<UInt8>) -> Progress {
    buffer += bytes
    var progress: Progress?
    while progress == nil { progress = step() }
    if offset > 1 << 16 {
      buffer.removeFirst(offset)
      offset = 0
    }
    return progress ?? .incomplete
  }

  /// The result when the connection has closed.
  func end() -> Progress {
    switch part {
    case .untilClose, .done: .complete
    case .head where buffer.isEmpty:
      .failed(.broken(reason: "the connection ended without an answer"))
    default: .failed(.broken(reason: "the connection closed in the middle of the response"))
    }
  }

  private var unread: ArraySlice<UInt8> { buffer[offset...] }

  /// Parses one part; nil if the next one can follow at once.
  private mutating func step() -> Progress? {
    switch part {
    case .done: return .complete
    case .head: return head()
    case .chunkSize: return chunkSize()
    case .chunkEnd:
      guard let line = nextLine() else { return unread.count > 2 ? Self.notHTTP : .incomplete }
      guard line.isEmpty else { return Self.notHTTP }
      part = .chunkSize
      return nil
    case .trailer:
      guard let line = nextLine() else {
        return unread.count > Self.maxHeadBytes ? Self.notHTTP : .incomplete
      }
      if line.isEmpty { part = .done }
      return nil
    case .untilClose: return body(at: .max) { _ in .untilClose }
    case .counted(let count): return body(at: count) { $0 == 0 ? .done : .counted($0) }
    case .chunk(let count): return body(at: count) { $0 == 0 ? .chunkEnd : .chunk($0) }
    }
  }

  private static let notHTTP = Progress.failed(.broken(reason: "this is not an HTTP response"))
  private static let tooLong = Progress.failed(.tooLong)

  /// Reads up to `count` bytes of the body; `next` maps the number still missing to the next part.
  private mutating func body(at count: Int, _ next: (Int) -> Part) -> Progress? {
    let available = unread.prefix(count)
    guard body.count + available.count <= maxBodyBytes else { return Self.tooLong }
    body += available
    offset += available.count
    part = next(count == .max ? .max : count - available.count)
    return available.count == count || part == .done ? nil : .incomplete
  }

  /// The next line without its end; a bare line feed ends one too (RFC 9112 section 2.2).
  private mutating func nextLine() -> ArraySlice<UInt8>? {
    guard let end = unread.firstIndex(of: 0x0a) else { return nil }
    let line = buffer[offset..<end]
    offset = end + 1
    return line.last == 0x0d ? line.dropLast() : line
  }

  // MARK: Head

  private mutating func head() -> Progress? {
    var lines: [String] = []
    let start = offset
    while let line = nextLine() {
      if line.isEmpty {
        if lines.isEmpty { continue }
        return begin(lines)
      }
      lines.append(String(decoding: line, as: UTF8.self))
      guard offset - start <= Self.maxHeadBytes else { return Self.notHTTP }
    }
    // The head is read again from its start when more has come.
    let isTooLong = buffer.count - start > Self.maxHeadBytes
    offset = start
    return isTooLong || !Self.mayBeHTTP(unread) ? Self.notHTTP : .incomplete
  }

  private static func mayBeHTTP(_ bytes: ArraySlice<UInt8>) -> Bool {
    zip(bytes.drop { $0 == 0x0d || $0 == 0x0a }, "HTTP/1.".utf8).allSatisfy { $0 == $1 }
  }

  private mutating func begin(_ lines: [String]) -> Progress? {
    let fields = lines[0].split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
    guard fields.count >= 2, fields[0].hasPrefix("HTTP/1."), fields[1].utf8.count == 3,
      let code = Int(fields[1]), (100...599).contains(code)
    else { return Self.notHTTP }
    if (100..<200).contains(code) { return code == 101 ? Self.notHTTP : nil }
    status = code
    var length: Int?
    var isChunked = false
    for line in lines.dropFirst() {
      guard let colon = line.firstIndex(of: ":") else { continue }
      let value = line[line.index(after: colon)...].trimming { $0 == " " || $0 == "\t" }
      switch line[..<colon].lowercased() {
      case "content-length":
        guard value.allSatisfy({ $0.isASCII && $0.isNumber }), let count = Int(String(value)),
          length == nil || length == count
        else { return Self.notHTTP }
        length = count
      case "transfer-encoding":
        guard String(value).lowercased() == "chunked", !isChunked else { return Self.notHTTP }
        isChunked = true
      default: break
      }
    }
    if code == 204 || code == 304 {
      part = .done
    } else if isChunked {
      part = .chunkSize
    } else if let length {
      guard length <= maxBodyBytes else { return Self.tooLong }
      part = length == 0 ? .done : .counted(length)
    } else {
      part = .untilClose
    }
    return nil
  }

  // MARK: Chunks

  private mutating func chunkSize() -> Progress? {
    guard let line = nextLine() else {
      return unread.count > Self.maxSizeLineLength ? Self.notHTTP : .incomplete
    }
    let digits = line.prefix { $0 != UInt8(ascii: ";") && $0 != 0x20 && $0 != 0x09 }
    guard !digits.isEmpty, digits.count <= 8,
      let size = Int(String(decoding: digits, as: UTF8.self), radix: 16), size >= 0
    else { return Self.notHTTP }
    guard body.count + size <= maxBodyBytes else { return Self.tooLong }
    part = size == 0 ? .trailer : .chunk(size)
    return nil
  }
}
