import Collecting
import Docker
import Findings
import Intake
import Interpretation
import LogImport
import LogStream
import Redaction
import Rules
import Viewing

/// Feeds the logs of followed containers into the analysis.
struct LiveLogs {
  let index: RuleIndex
  private var part: LogPart
  private var images: [(service: String, image: String)] = []
  private var readers: [String: LogReader] = [:]
  /// The log that each container writes to, by its id: one for each replica, across recreations.
  private var logs: [String: String] = [:]
  /// The service of each log.
  private var services: [String: String] = [:]
  /// The containers that were removed last, the oldest first.
  private var removed: [String] = []
  private(set) var recent: [String: RecentRecords] = [:]
  /// What was read so far, by service.
  private var sizes: [String: (bytes: Int, records: Int)] = [:]
  private(set) var backlogs: [String: Backlog] = [:]
  private let began = Timestamp.systemTime
  private let combined = LogReader(options: .init(isLive: true))
  private var paste = PasteStream()
  private var namesContainers = false
  /// Whether a pipe is read as `analyze` does: without times of arrival, and by the name `stdin`.
  var readsAsAnalysis = false
  /// The zones of the services of a combined stream, where its project is known.
  var zones: FollowedZones?
  /// Records so far.
  private(set) var records = 0
  /// A counter of records that match a signature or are unmatched errors.
  private(set) var notableRecords = 0
  var news = LineNews()
  /// How many of the secrets in the logs `teach` has passed on.
  private var taughtSecrets = 0
  /// How long the records since the last `labelsDue` have to wait for a label.
  private var labelWait = Duration.zero
  private var lastLabelsDue = ContinuousClock.now
  /// The exits that compose reported since the last `takeEnds()`.
  private(set) var ends: [(service: String, status: Int)] = []
  /// The last line of a combined stream that each service has written, or that reports its exit.
  private(set) var lastInputLines: [String: Int] = [:]

  /// A host that runs jobs makes containers with new names without end.
  static let maxRemoved = 50

  init(_ index: RuleIndex) {
    self.index = index
    part = LogPart(LogName(paths: [], isCombined: true), index)
  }

  /// The summary of the logs so far.
  var pass: LogPass {
    LogPass([part], index, names: LogPass.Names(services: services, images: images))
  }

  /// Adds what was read, one input for each service, and compose's own output.
  func describe(in evidence: inout StackEvidence) {
    evidence.isStopExpected = true
    evidence.inputs = loggedServices.map { service in
      InputSummary(
        path: "logs/\(service).log", format: "docker logs", bytes: sizes[service]?.bytes ?? 0,
        lines: records(of: service), records: records(of: service))
    }
    guard !paste.messages.isEmpty else { return }
    evidence.engine.messages = .init(
      EngineMessage.list(output: paste.messages), source: "docker compose")
  }

  /// Passes on the secrets that lines have labelled since the last call.
  mutating func teach(_ redactor: inout Redactor?) {
    redactor?.learn(logged: Array(part.secrets.all[taughtSecrets...]))
    taughtSecrets = part.secrets.all.count
  }

  /// The secrets that lines have labelled.
  var secrets: [LoggedSecrets.Secret] { part.secrets.all }

  /// When the lines so far may be shown: the next ones had time to call a word of them a secret.
  @discardableResult
  mutating func labelsDue(at now: ContinuousClock.Instant) -> ContinuousClock.Instant {
    let wait = exchange(&labelWait, with: .zero)
    if wait > .zero { lastLabelsDue = max(lastLabelsDue, now + wait) }
    return lastLabelsDue
  }

  /// The services that have written a line.
  var loggedServices: [String] { sizes.keys.sorted() }

  /// Records of a service so far.
  func records(of service: String) -> Int { sizes[service]?.records ?? 0 }

  /// The errors of the last ten minutes by service; an interval above a minute gives its average.
  func errorsPerMinute(until now: Timestamp) -> [String: [Int]] {
    let byLog = part.activities.map { log, activity -> (String, [Int]) in
      let counts = activity.intervals.widened(to: 60)
      let minutes = (Int64(-9)...0).map { minute in
        let index = now.adding(seconds: 60 * minute).index(ofLength: counts.length)
        let errors = counts.all.last { $0.index == index }?.counts.errors ?? 0
        return Int((Double(errors) * 60 / Double(counts.length)).rounded(.up))
      }
      return (services[log] ?? log, minutes)
    }
    return Dictionary(byLog) { one, other in zip(one, other).map(+) }
  }

  /// Registers the service and the image of a container.
  mutating func note(_ id: String, name: String = "", service: String, image: String) {
    guard !service.isEmpty else { return }
    var log = ContainerName.replica(name, of: service) ?? service
    // A plain container may be called like the replica of a service.
    if services[log] ?? service != service { log = id }
    (logs[id], services[log]) = (log, service)
    if !image.isEmpty, !images.contains(where: { $0 == (service, image) }) {
      images.append((service, image))
    }
  }

  /// The service of a container, or the start of its id.
  func service(of id: String) -> String { services[log(of: id)] ?? log(of: id) }

  private func log(of id: String) -> String { logs[id] ?? String(id.prefix(12)) }

  // MARK: Recent lines

  /// The last records of all services, in the order of time.
  var lastRecords: [ViewedRecord] {
    recent.sorted { $0.key < $1.key }.flatMap(\.value.records).sorted {
      $0.time ?? 0 < $1.time ?? 0
    }
  }

  /// Forgets the symptoms of a service, apart from the logs to which some containers have written.
  ///
  /// Findings stay, with their times.
  mutating func forgetSymptoms(of service: String, except containers: [String]) {
    let kept = containers.filter { readers[$0] != nil }.map(log(of:))
    for (log, owner) in services where owner == service && !kept.contains(log) {
      part.activities[log]?.forgetSymptoms()
    }
  }

  // MARK: Reading

  /// Reads whole lines of a container.
  mutating func take(_ bytes: UnsafeRawBufferPointer, of id: String) {
    let log = log(of: id)
    let reader = readers[id] ?? LogReader(options: .init(container: log, isLive: true))
    readers[id] = reader
    reader.consume(ByteText(bytes)) { accept($0, in: log) }
  }

  /// Reads a stream whose lines name their containers, such as compose's output; it ends with no bytes.
  mutating func takeCombined(_ bytes: UnsafeRawBufferPointer) {
    let lines = bytes.isEmpty ? paste.finish() : paste.pass(ByteText(bytes))
    if paste.hasPrefixes { combined.expectComposePrefixes() }
    lines.withUnsafeBytes { combined.consume(ByteText($0)) { acceptCombined($0) } }
    if bytes.isEmpty { combined.finish { acceptCombined($0) } }
  }

  /// Flushes the pending record of a container whose run has ended.
  mutating func endRun(of id: String) { readers[id]?.flush { accept($0, in: log(of: id)) } }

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
    readers[oldest] = nil
    guard let log = logs.removeValue(forKey: oldest), !logs.values.contains(log) else { return nil }
    part.forget(log)
    guard let service = services.removeValue(forKey: log), !services.values.contains(service)
    else { return nil }
    (recent[service], sizes[service], backlogs[service]) = (nil, nil, nil)
    images.removeAll { $0.service == service }
    return service
  }

  /// Flushes the records of idle containers.
  mutating func flushIdle() {
    for (id, reader) in readers { reader.flushIdle { accept($0, in: log(of: id)) } }
    combined.flushIdle { acceptCombined($0) }
  }

  /// Removes and returns the exits that compose reported.
  mutating func takeEnds() -> [(service: String, status: Int)] { exchange(&ends, with: []) }

  private mutating func acceptCombined(_ record: Record) {
    if record.container == nil, let exit = ComposeExit(record.text) {
      let log = exit.container(among: services.keys) ?? exit.name
      part.take(exit, in: record, path: "-", container: log)
      news.takeExit()
      let service = ContainerName.service(from: log)
      ends.append((service, exit.status))
      note(inputLine: record.line, of: service)
      return
    }
    guard record.container != nil || !namesContainers else {
      // Unprefixed lines between those of containers are compose's own.
      return paste.note(record.text)
    }
    namesContainers = record.container != nil
    let log = record.container ?? (readsAsAnalysis ? "stdin" : "input")
    if services[log] == nil { services[log] = ContainerName.service(from: log) }
    note(inputLine: record.line, of: services[log] ?? log)
    var record = zones?.corrected(record, arrivingAt: .systemTime) ?? record
    if !readsAsAnalysis { record.time = record.time ?? Timestamp.systemTime.nanoseconds }
    accept(record, in: log)
  }

  /// A record waits for its continuation, so the last one of a run may arrive after the exit.
  private mutating func note(inputLine line: Int, of service: String) {
    lastInputLines[service] = max(line, lastInputLines[service] ?? 0)
  }

  private mutating func accept(_ record: Record, in log: String) {
    let service = services[log] ?? log
    let size = sizes[service] ?? (0, 0)
    sizes[service] = (size.bytes + record.text.count + 1, size.records + 1)
    records += 1
    if backlogs[service] == nil { backlogs[service] = Backlog(startOfWatch: began) }
    backlogs[service]?.add(record)
    let viewed = ViewedRecord(record, service: service, replica: log)
    recent[service, default: RecentRecords()].add(viewed)
    if labelWait < LabelWait.long {
      labelWait = LabelWait.isLong(for: viewed.text) ? LabelWait.long : LabelWait.short
    }
    let isNotable = part.take(record, path: "logs/\(service).log", container: log) { event in
      news.take(event, in: log)
    }
    if isNotable { notableRecords += 1 }
  }
}
