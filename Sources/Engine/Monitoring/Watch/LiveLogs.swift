import Collecting
import Analysis
import Failures
import Findings
import Intake
import LogImport
import LogStream
import Redaction
import ReportModel
import Rules
import Viewing

/// Feeds the logs of followed containers into the analysis.
struct LiveLogs {
  private let index: RuleIndex
  private var part: LogPart
  private var images: [(service: String, image: String)] = []
  private var readers: [String: LogReader] = [:]
  private var services: [String: String] = [:]
  /// The containers that were removed last, the oldest first.
  private var removed: [String] = []
  private var recent: [String: RecentRecords] = [:]
  /// Bytes read so far, by service.
  private var bytes: [String: Int] = [:]
  private var paste = PasteStream()
  private var namesContainers = false
  /// When each container last wrote, to flush records that wait for a next line.
  private var lastWrites: [String: ContinuousClock.Instant] = [:]
  /// Whether a piped record without a time gets that of its arrival.
  var stampsArrivals = true
  /// Records so far.
  private(set) var records = 0
  /// A counter of records that match a signature or are unmatched errors.
  private(set) var notableRecords = 0
  /// The exits that compose reported since the last `takeEnds()`.
  private(set) var ends: [(service: String, status: Int)] = []

  /// A host that runs jobs makes containers with new names without end.
  static let maxRemoved = 50
  /// The idle time after which a pending record is flushed.
  private static let idleTime = Duration.milliseconds(250)
  /// The container name for piped input that has none.
  var unnamed = "input"

  init(_ index: RuleIndex) {
    self.index = index
    part = LogPart(LogName(paths: [], isCombined: true), index)
  }

  /// The summary of the logs so far.
  var pass: LogPass {
    let services = part.spans.map { ($0.service, $0.service) }
    let names = LogPass.Names(
      services: Dictionary(services) { first, _ in first }, images: images)
    return LogPass([part], index, names: names)
  }

  /// What was read, one input for each service.
  var inputs: [InputSummary] {
    part.spans.map { span in
      InputSummary(
        path: "logs/\(span.service).log", format: "docker logs", bytes: bytes[span.service] ?? 0,
        lines: span.records, records: span.records)
    }
  }

  /// Compose's own output.
  var composeOutput: [UInt8] { paste.messages }

  /// The services that have written a line.
  var loggedServices: [String] { part.spans.map(\.service).sorted() }

  /// Records of a service so far.
  func records(of service: String) -> Int {
    part.spans.first { $0.service == service }?.records ?? 0
  }

  /// The errors of the last ten minutes by service; an interval above a minute gives its average.
  func errorsPerMinute(until now: Timestamp) -> [String: [Int]] {
    part.activities.mapValues { activity in
      let counts = activity.intervals.widened(to: 60)
      return (Int64(-9)...0).map { minute in
        let index = now.adding(seconds: 60 * minute).index(ofLength: counts.length)
        let errors = counts.all.last { $0.index == index }?.counts.errors ?? 0
        return Int((Double(errors) * 60 / Double(counts.length)).rounded(.up))
      }
    }
  }

  /// Registers the service and the image of a container.
  mutating func note(_ id: String, service: String, image: String) {
    if !service.isEmpty { services[id] = service }
    guard !service.isEmpty, !image.isEmpty,
      !images.contains(where: { $0.service == service && $0.image == image })
    else { return }
    images.append((service, image))
  }

  /// The service of a container, or the start of its id.
  func service(of id: String) -> String { services[id] ?? String(id.prefix(12)) }

  // MARK: Recent lines

  /// The last records of all services, in the order of time.
  var lastRecords: [ViewedRecord] {
    recent.sorted { $0.key < $1.key }.flatMap(\.value.records).sorted {
      $0.time ?? 0 < $1.time ?? 0
    }
  }

  /// The last lines of a service, the oldest first.
  func lastLines(of service: String, _ redactor: inout Redactor?) -> [String] {
    recent[service]?.lines(index, &redactor) ?? []
  }

  /// Forgets the symptoms of a service whose new container has not written yet.
  ///
  /// Findings stay, with their times.
  mutating func forgetSymptoms(of service: String, before container: String) {
    if readers[container] == nil { part.activities[service]?.forgetSymptoms() }
  }

  // MARK: Reading

  /// Reads whole lines of a container.
  mutating func take(_ bytes: UnsafeRawBufferPointer, of id: String) {
    let service = service(of: id)
    let reader = readers[id] ?? LogReader(options: Self.options(service))
    readers[id] = reader
    lastWrites[id] = .now
    self.bytes[service, default: 0] += bytes.count
    reader.consume(ByteText(bytes)) { accept($0, service) }
  }

  /// Reads a stream whose lines name their containers, such as compose's output.
  mutating func takeCombined(_ bytes: UnsafeRawBufferPointer) {
    paste.pass(ByteText(bytes)).withUnsafeBytes { if !$0.isEmpty { readCombined($0) } }
  }

  private mutating func readCombined(_ bytes: UnsafeRawBufferPointer) {
    let reader = readers["-"] ?? LogReader(options: Self.options(nil))
    readers["-"] = reader
    lastWrites["-"] = .now
    if paste.hasPrefixes { reader.expectComposePrefixes() }
    reader.consume(ByteText(bytes)) { acceptCombined($0) }
  }

  /// Flushes the pending record of a container whose run has ended.
  mutating func endRun(of id: String) {
    let service = service(of: id)
    readers[id]?.flush { accept($0, service) }
    lastWrites[id] = nil
  }

  /// Releases a removed container; its records stay in the analysis until many more are removed.
  ///
  /// - Returns: The service that is forgotten now, since its last container was removed long ago.
  mutating func forget(_ id: String) -> String? {
    endRun(of: id)
    readers[id] = nil
    removed.append(id)
    guard removed.count > Self.maxRemoved else { return nil }
    let oldest = removed.removeFirst()
    // The last lines of a container may come after its removal.
    (readers[oldest], lastWrites[oldest]) = (nil, nil)
    guard let service = services.removeValue(forKey: oldest), !services.values.contains(service)
    else { return nil }
    part.forget(service)
    (recent[service], bytes[service]) = (nil, nil)
    images.removeAll { $0.service == service }
    return service
  }

  /// Flushes the records of idle containers.
  mutating func flushIdle(_ now: ContinuousClock.Instant = .now) {
    for (id, time) in lastWrites where now - time > Self.idleTime {
      lastWrites[id] = nil
      let service = service(of: id)
      readers[id]?.flush { record in
        if id == "-" { acceptCombined(record) } else { accept(record, service) }
      }
    }
  }

  /// Ends a stream: its last line needs no line feed.
  mutating func finishCombined() {
    paste.finish().withUnsafeBytes { if !$0.isEmpty { readCombined($0) } }
    readers["-"]?.finish { acceptCombined($0) }
  }

  /// Removes and returns the exits that compose reported.
  mutating func takeEnds() -> [(service: String, status: Int)] { exchange(&ends, with: []) }

  private static func options(_ service: String?) -> LogReader.Options {
    var options = LogReader.Options(container: service)
    options.isLive = true
    return options
  }

  private mutating func acceptCombined(_ record: Record) {
    if record.container == nil, let exit = ComposeExit(record.text) {
      let service = ContainerName.service(from: exit.name)
      part.take(exit, in: record, path: "-", container: service)
      ends.append((service, exit.status))
      return
    }
    guard record.container != nil || !namesContainers else {
      // Unprefixed lines between those of containers are compose's own.
      return paste.note(record.text)
    }
    namesContainers = record.container != nil
    let service = record.container.map(ContainerName.service) ?? unnamed
    bytes[service, default: 0] += record.text.count
    var record = record
    if stampsArrivals { record.time = record.time ?? Timestamp.systemTime.nanoseconds }
    accept(record, service)
  }

  private mutating func accept(_ record: Record, _ service: String) {
    records += 1
    recent[service, default: RecentRecords()].add(ViewedRecord(record, service: service))
    if part.take(record, path: "logs/\(service).log", container: service) { notableRecords += 1 }
  }
}
