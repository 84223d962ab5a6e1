import LogStream
import Platform

/// The records of one container in one log, first in and first out.
///
/// They are packed into blocks, which a `Spool` keeps. A record without a time gets that
/// of the one before it, and those at the start get the first time that follows.
final class RecordQueue {
  private struct Header {
    var time: Int64?
    var nearby: Int64?
    var level: Level?
    var isEvent: Bool
    var file: Int
    var line: Int
    var length: Int
  }

  let service: String
  /// The name of the container; nil if it is the only one of its service.
  var replica: String?
  var isForeign = false
  /// Adds more records; returns false at the end of the log.
  var refill: (() -> Bool)?
  let paths: [String]
  private let spool: Spool
  private var stored: ArraySlice<Spool.Block> = []
  private var newest: [UInt8] = []
  private var oldest: [UInt8] = []
  private var position = 0
  private var firstTime: Int64?
  private var lastTime: Int64?
  private var isStarted = false

  private static let blockBytes = 32 << 10
  /// How far a log is read ahead for its first time, in bytes.
  private static let maxLookahead = 256 << 10

  init(service: String, paths: [String], spool: Spool) {
    self.service = service
    self.paths = paths
    self.spool = spool
  }

  /// Adds a record; `nearby` is the time of another container's line above it.
  func append(_ record: Record, nearby: Int64? = nil, isEvent: Bool = false) {
    firstTime = firstTime ?? record.time
    let header = Header(
      time: record.time, nearby: nearby, level: record.level, isEvent: isEvent,
      file: record.file, line: record.line, length: record.text.count)
    withUnsafeBytes(of: header) { newest += $0 }
    record.text.withBytes { newest += $0 }
    guard refill == nil, newest.count >= Self.blockBytes else { return }
    stored.append(spool.keep(newest))
    newest = []
  }

  func next() -> ViewedRecord? {
    while !isStarted, firstTime == nil, newest.count < Self.maxLookahead, refill?() == true {}
    isStarted = true
    guard position < oldest.count || takeBlock() else { return nil }
    let header = oldest.withUnsafeBytes {
      $0.loadUnaligned(fromByteOffset: position, as: Header.self)
    }
    let start = position + MemoryLayout<Header>.size
    position = start + header.length
    // The time of another container counts only for one that never states its own.
    lastTime = header.time ?? (firstTime == nil ? header.nearby : lastTime ?? firstTime)
    return ViewedRecord(
      service: service, time: lastTime, level: header.level,
      path: paths[min(header.file, paths.count - 1)], line: header.line,
      text: Array(oldest[start..<position]), isEvent: header.isEvent, replica: replica,
      isTimeInferred: header.time == nil, isForeign: isForeign)
  }

  private func takeBlock() -> Bool {
    position = 0
    oldest.removeAll(keepingCapacity: true)
    if let block = stored.popFirst() {
      oldest = spool.bytes(of: block)
    } else {
      while newest.isEmpty, refill?() == true {}
      swap(&oldest, &newest)
    }
    return !oldest.isEmpty
  }
}

/// Keeps the records of logs that must be read whole before they can be sorted: the first in
/// memory, the rest in a temporary file.
final class Spool {
  enum Block {
    case held([UInt8])
    case written(Range<Int>)
  }

  private(set) var problem: String?
  private let folder: String
  private var file: FileDescriptor?
  private var heldBytes = 0
  private var size = 0

  private static let maxHeldBytes = 16 << 20

  init(in folder: String) { self.folder = folder }

  func keep(_ bytes: [UInt8]) -> Block {
    heldBytes += bytes.count
    guard heldBytes > Self.maxHeldBytes, problem == nil else { return .held(bytes) }
    do throws(SystemError) {
      if file == nil { file = try FileDescriptor(temporaryIn: folder) }
      try file?.write(bytes)
    } catch {
      problem = "\(folder): \(error.reason), so lines are missing; set TMPDIR to a folder with room"
      return .held(bytes)
    }
    size += bytes.count
    return .written((size - bytes.count)..<size)
  }

  func bytes(of block: Block) -> [UInt8] {
    switch block {
    case .held(let bytes): return bytes
    case .written(let range):
      var bytes = [UInt8](repeating: 0, count: range.count)
      let count = bytes.withUnsafeMutableBytes { try? file?.read(into: $0, at: range.lowerBound) }
      if count == range.count { return bytes }
      problem = "a temporary file in \(folder) cannot be read, so lines are missing"
      return []
    }
  }
}
