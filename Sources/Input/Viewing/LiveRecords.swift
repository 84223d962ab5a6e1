import LogImport
package import LogStream

/// The records of streams that are still written, handed out in batches that are sorted by time.
package struct LiveRecords {
  private typealias Owner = (service: String, replica: String?)

  private final class Stream {
    let reader: LogReader
    let owner: Owner
    var hasPrefixes = false
    /// The service and the newest time of each container that a prefix names.
    var containers: [String: (service: String, time: Int64?)] = [:]

    init(_ owner: Owner) {
      var options = LogReader.Options(isLive: true)
      options.keepsEveryLine = true
      reader = LogReader(options: options)
      self.owner = owner
    }
  }

  private var streams: [String: Stream] = [:]
  private var owners: [String: Owner] = [:]
  private var batch: [(order: Int64, record: ViewedRecord)] = []
  private var batchBytes = 0

  private static let maxBatchBytes = 8 << 20

  package init() {}

  /// Whether the batch must be taken before more is read.
  package var isFull: Bool { batchBytes > Self.maxBatchBytes }

  /// Says which container writes a stream.
  package mutating func name(_ id: String, container: String, service: String) {
    owners[id] = (service, ContainerName.replica(container, of: service))
  }

  /// Reads the next bytes of a stream; `service` is for the lines that nothing else names.
  package mutating func read(_ bytes: ByteText, of id: String, service: String) {
    guard !bytes.isEmpty else { return }
    let stream = streams[id] ?? Stream(owners[id] ?? (service, nil))
    streams[id] = stream
    if !stream.hasPrefixes, Self.namesReplica(bytes) {
      stream.hasPrefixes = true
      stream.reader.expectComposePrefixes()
    }
    stream.reader.consume(bytes) { add($0, from: stream) }
  }

  package mutating func add(event: ViewedRecord) { batch.append((event.time ?? .min, event)) }

  /// Takes the last line of a stream, which needs no line feed.
  package mutating func end(_ id: String) {
    guard let stream = streams.removeValue(forKey: id) else { return }
    stream.reader.finish { add($0, from: stream) }
  }

  /// The records since the last call.
  package mutating func takeBatch() -> [ViewedRecord] {
    for stream in streams.values { stream.reader.flushIdle { add($0, from: stream) } }
    defer { (batch, batchBytes) = ([], 0) }
    return batch.sorted { $0.order < $1.order }.map(\.record).namingReplicas(
      among: Array(owners.values))
  }

  private mutating func add(_ record: Record, from stream: Stream) {
    let exit = record.container == nil ? ComposeExit(record.text) : nil
    let name = record.container ?? exit?.container(among: stream.containers.keys) ?? ""
    let unnamed = stream.hasPrefixes ? LineSource.compose.rawValue : stream.owner.service
    var known =
      stream.containers[name] ?? (name.isEmpty ? unnamed : ContainerName.service(from: name), nil)
    // A container keeps its own order, whatever times it writes.
    if let time = record.time { known.time = max(time, known.time ?? time) }
    stream.containers[name] = known
    if !name.isEmpty { owners[name] = (known.service, name) }
    var viewed = ViewedRecord(
      record, service: known.service, replica: name.isEmpty ? stream.owner.replica : name)
    if let exit, !name.isEmpty { (viewed.isEvent, viewed.level) = (true, exit.level) }
    (viewed.time, viewed.isTimeInferred) = (
      record.time ?? known.time, record.time == nil || exit != nil
    )
    batch.append((known.time ?? .min, viewed))
    batchBytes += viewed.byteCount
  }

  /// Whether a line begins like `web-1  | `; a live reader would judge by the first line alone.
  private static func namesReplica(_ bytes: ByteText) -> Bool {
    var start = 0
    while start < bytes.count {
      let line = bytes[start..<(bytes.firstIndex(of: 0x0A, from: start) ?? bytes.count)]
      if let prefix = ComposePrefix.parse(line, blanks: 1),
        ComposePrefix.isReplica(line[prefix.name])
      {
        return true
      }
      start += line.count + 1
    }
    return false
  }
}
