import Basics
import Docker
import EvidenceFiles
import Findings
import Intake
import Live
import LogStream
import Platform
import Synchronization
import Viewing

/// `view` of a pipe, of containers and of files that are still written.
extension ViewCommand {
  /// How much of the past a followed container and a followed file begin with.
  private static let pastLines = 100
  private static let pastBytes = 16 << 10

  /// Returns standard input if it ends; one that stays open is shown as it comes.
  func readOrFollowInput(mayFollow: Bool) throws -> ReplayedText? {
    let stays = Mutex(mayFollow && words.has("--follow"))
    let start = PipeSource(isInterrupted: { stays.withLock { $0 } }) { _, pace in
      if mayFollow, pace.staysOpen { stays.withLock { $0 = true } }
    }
    let text = try ReplayedText(
      path: "-", folder: context.environment["TMPDIR"] ?? "/tmp", input: start)
    guard start.pace.wasInterrupted else { return text }
    var (past, isOpen): ((any ByteSource)?, Bool) = (try text.open(), true)
    try follow { live in
      let isReady =
        past != nil || !Poller.wait(reading: [.standardInput], timeout: .milliseconds(100)).isEmpty
      guard isReady else { return true }
      let source = past ?? DescriptorSource(.standardInput, path: "-")
      repeat {
        guard try Self.read(source, "stdin", into: &live) == 0 else { continue }
        isOpen = past.take() != nil
      } while past != nil && !live.isFull
      if !isOpen { live.end("stdin") }
      return isOpen
    }
    return nil
  }

  func follow(containers intake: EvidenceIntake) throws {
    let containers = intake.containers
    let projects = Set(containers.map(\.project))
    let project = projects.count == 1 ? containers.first?.project : nil
    // In a project, a container that replaces another one is followed too.
    let names = containers.map { project == nil ? $0.name : $0.service }
    let since = LogView(intake).resolving(selection).since
    let follower = StackFollower(
      program: DockerProgram(environment: context.environment),
      choice: ContainerChoice(project: project), names: names,
      tail: since == nil ? Self.pastLines : nil, since: since?.description)
    defer { follower.stop() }
    var services = Dictionary(try follower.start().map { ($0.id, $0.service) }) { first, _ in first
    }
    // The past of all containers is one batch, so that it is sorted.
    let sorted = ContinuousClock.now + .milliseconds(700)
    try follow(intake, services: Set(containers.map(\.service))) { live in
      repeat {
        _ = follower.poll(100) { happening in
          switch happening {
          case .lines(let id, let bytes):
            live.read(ByteText(bytes), of: id, service: services[id] ?? String(id.prefix(12)))
          case .runEnded(let id): live.end(id)
          case .event(let event, _):
            services[event.container] = event.service
            if !words.has("--raw"), let record = ViewedRecord(event) { live.add(event: record) }
          case .logBroken(_, let why, _), .engineLost(_, let why):
            CommandLineProgram.writeError("warning: \(SanitizedText.line(why)); trying again\n")
          case .engineBack: break
          }
        }
      } while .now < sorted && !live.isFull
      return true
    }
  }

  func follow(files intake: EvidenceIntake) throws {
    let logs = LogView(intake)
    var open: [(source: DescriptorSource, name: String)] = []
    for file in intake.files where file.kind.isLog {
      guard let path = file.entry.plainFile else { continue }
      let source = try DescriptorSource(path: path)
      if selection.since == nil, file.entry.size > Self.pastBytes {
        try source.seek(to: file.entry.size - Self.pastBytes)
        while let byte = try source.bytes(limit: 1).first, byte != 0x0A {}
      }
      open.append((source, logs.service(named: file.container ?? file.path.lastPathPart ?? "")))
    }
    guard !open.isEmpty else {
      throw UsageError("--follow needs containers, a pipe, or log files that are not packed")
    }
    try follow(intake, services: open.count > 1 ? Set(open.map(\.name)) : []) { live in
      let count = try open.reduce(0) { try $0 + Self.read($1.source, $1.name, into: &live) }
      if count == 0 { Poller.sleep(seconds: 0.1) }
      return true
    }
  }

  /// Shows what each `step` has read, until it returns false, the output is gone, or Ctrl-C.
  private func follow(
    _ intake: EvidenceIntake = EvidenceIntake(paths: []), services: Set<String> = [],
    step: (inout LiveRecords) throws -> Bool
  ) throws {
    var selection = self.selection
    selection.now = Timestamp(rfc3339: Clock.now(context.environment))
    let chosen = LogView(intake).resolving(selection)
    var printer = self.printer(chosen, services: services.filter(chosen.isWanted))
    var live = LiveRecords()
    var goesOn = true
    Interruption.holdAll()
    while goesOn, !context.isInterrupted(), output.isOpen {
      goesOn = try step(&live)
      for record in live.takeBatch() where chosen.isWanted(record.service) { printer.take(record) }
      output.write(printer.takeBytes())
    }
  }

  private static func read(_ source: any ByteSource, _ name: String, into live: inout LiveRecords)
    throws -> Int
  {
    var block = [UInt8](repeating: 0, count: 1 << 16)
    let count = try block.withUnsafeMutableBytes { try source.read(into: $0) }
    block[..<count].withUnsafeBytes { live.read(ByteText($0), of: name, service: name) }
    return count
  }
}
