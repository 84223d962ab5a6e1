import LogStream
import Platform

/// A block of records in two buffers, so that adding one allocates nothing.
///
/// It is sendable because only one thread has it at a time.
final class PackedRecords: @unchecked Sendable {
  struct Header {
    var time: Int64?
    var level: Level?
    var isEvent = false
    /// The time of another container's line above it.
    var nearby: Int64?
    var file = 0
    var line = 0
    /// Where its text ends in `texts`.
    fileprivate var end = 0
  }

  @exclusivity(unchecked) private(set) var headers: [Header] = []
  /// A line feed follows each text.
  let texts: ByteStore

  init(capacity: Int = 256) { texts = ByteStore(capacity: capacity) }

  var isEmpty: Bool { headers.isEmpty }
  var byteCount: Int { texts.count + headers.count * MemoryLayout<Header>.stride }

  func append(_ record: Record, nearby: Int64? = nil, isEvent: Bool = false) {
    var header = Header(time: record.time, level: record.level)
    (header.isEvent, header.nearby) = (isEvent, nearby)
    (header.file, header.line) = (record.file, record.line)
    append(record.text, header)
  }

  func append(_ record: LentRecord) {
    append(record.text, Header(time: record.time, level: record.level))
  }

  private func append(_ text: ByteText, _ header: Header) {
    var header = header
    header.end = texts.count + text.count
    headers.append(header)
    texts.append(text)
    texts.append(0x0A)
  }

  /// The text of a record, valid until the next change.
  func text(at index: Int) -> ByteText {
    texts.text[(index == 0 ? 0 : headers[index - 1].end + 1)..<headers[index].end]
  }

  func removeAll() {
    headers.removeAll(keepingCapacity: true)
    texts.removeAll()
  }
}

/// Keeps the records of logs that must be read whole before they can be sorted: the first in
/// memory, the rest in a temporary file.
final class Spool {
  enum Block {
    case held(PackedRecords)
    case written(offset: Int, count: Int, textBytes: Int)
  }

  private(set) var problem: String?
  private let folder: String
  private var file: FileDescriptor?
  private var heldBytes = 0
  private var size = 0

  private static let maxHeldBytes = 16 << 20

  init(in folder: String) { self.folder = folder }

  /// Takes the records out of a block.
  func keep(_ records: PackedRecords) -> Block {
    heldBytes += records.byteCount
    guard heldBytes > Self.maxHeldBytes, problem == nil, write(records) else {
      let held = PackedRecords(capacity: records.texts.count)
      held.texts.append(records.texts.text)
      held.take(headers: records.headers.withUnsafeBufferPointer { all in Array(all) })
      records.removeAll()
      return .held(held)
    }
    defer {
      size += records.byteCount
      records.removeAll()
    }
    return .written(offset: size, count: records.headers.count, textBytes: records.texts.count)
  }

  private func write(_ records: PackedRecords) -> Bool {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(records.byteCount)
    records.headers.withUnsafeBytes { headers in bytes += headers }
    records.texts.text.withBytes { texts in bytes += texts }
    do throws(SystemError) {
      if file == nil { file = try FileDescriptor(temporaryIn: folder) }
      try file?.write(bytes)
      return true
    } catch {
      problem = "\(folder): \(error.reason), so lines are missing; set TMPDIR to a folder with room"
      return false
    }
  }

  /// Replaces the records with those of a block; with none if it cannot be read.
  func load(_ block: Block, into records: inout PackedRecords) {
    switch block {
    case .held(let held): records = held
    case .written(let offset, let count, let textBytes):
      var headers = [PackedRecords.Header](repeating: .init(), count: count)
      let headerBytes = headers.withUnsafeMutableBytes { bytes in read(into: bytes, at: offset) }
      records.removeAll()
      records.texts.fill(minimum: textBytes) { free in
        read(into: .init(rebasing: free[..<textBytes]), at: offset + headerBytes)
      }
      if headerBytes == count * MemoryLayout<PackedRecords.Header>.stride,
        records.texts.count == textBytes
      {
        return records.take(headers: headers)
      }
      problem = "a temporary file in \(folder) cannot be read, so lines are missing"
    }
  }

  private func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Int {
    (try? file?.read(into: bytes, at: offset)) ?? 0
  }
}

extension PackedRecords {
  fileprivate func take(headers: [Header]) { self.headers = headers }
}
