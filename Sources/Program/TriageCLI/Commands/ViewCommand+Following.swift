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
  private typealias OpenFile = (source: FollowedFile, path: String, service: String)

  /// How many past lines of each followed log are shown; nil for all since `--since`.
  private var pastLines: Int? {
    words["--tail"].flatMap(Int.init) ?? (source.selection.since == nil ? 100 : nil)
  }

  /// How long a pipe may stay open before it is followed; nil if its end is awaited.
  ///
  /// Only at the end are all secrets known. A person waits for no end, and a program not for long.
  private var patience: Duration? {
    if output.isTerminal || words.has("--no-redact") { return .zero }
    return output.isFile ? nil : .seconds(10)
  }

  /// Returns standard input if it ends; one that stays open is shown as it comes.
  mutating func readOrFollowInput(mayFollow: Bool) throws -> EvidenceEntry? {
    let (patience, isInterrupted) = (mayFollow ? patience : nil, context.isInterrupted)
    let stays = Mutex(mayFollow && words.has("--follow"))
    let openSince = Mutex<ContinuousClock.Instant?>(nil)
    let mayNote = context.terminal.errorsAreTerminal
    let start = PipeSource(isInterrupted: { stays.withLock { $0 } || isInterrupted() }) { _, pace in
      guard pace.staysOpen else { return }
      let now = ContinuousClock.now
      let since = openSince.withLock { since in exchange(&since, with: since ?? now) }
      if let patience, now - (since ?? now) >= patience { return stays.withLock { $0 = true } }
      guard since == nil else { return }
      // From now on, Ctrl-C shows what was read.
      Interruption.holdAll()
      guard mayNote else { return }
      CommandLineProgram.writeError(
        "note: waiting for the end of the input; --follow shows lines as they come\n")
    }
    let text = try EvidenceEntry(
      rereading: "-", folder: context.environment["TMPDIR"], input: start)
    guard start.pace.wasInterrupted, !isInterrupted() else { return text }
    if text.size > 0 { source.learnPast(of: EvidenceIntake([.path("-")], input: text)) }
    var (past, isOpen): ((any ByteSource)?, Bool) = (try text.open(), true)
    try follow { live in
      let isReady =
        past != nil || !Poller.wait(reading: [.standardInput], timeout: .milliseconds(100)).isEmpty
      guard isReady else { return true }
      let source = past ?? DescriptorSource(.standardInput)
      repeat {
        guard try Self.read(source, "stdin", into: &live) == 0 else { continue }
        isOpen = past.take() != nil
      } while past != nil && !live.isFull
      if !isOpen { live.end("stdin") }
      return isOpen
    }
    return nil
  }

  mutating func follow(containers intake: EvidenceIntake) throws {
    let containers = intake.containers
    let files: [OpenFile] = try source.mountedLogs.map { path, service in
      (try FollowedFile(path: path, tail: pastLines, followsLinks: false), path, service)
    }
    warnOfUnfollowedLogs(intake, followed: files)
    let projects = Set(containers.map(\.project))
    let project = projects.count == 1 ? containers.first?.project : nil
    // In a project, a container that replaces another one is followed too.
    let names = containers.map { project == nil ? $0.name : $0.service }
    let since = LogView(intake).resolving(source.selection, isFollowed: true).since
    let follower = StackFollower(
      program: DockerProgram(environment: context.environment),
      choice: ContainerChoice(project: project), names: names,
      tail: pastLines, since: since?.description)
    defer { follower.stop() }
    var live = LiveRecords()
    for listed in try follower.start() {
      live.name(listed.id, container: listed.name, service: listed.service)
    }
    // The past of all containers is one batch, so that it is sorted.
    let sorted = ContinuousClock.now + .milliseconds(700)
    try follow(intake, services: Set(containers.map(\.service)), live: live) { live in
      repeat {
        _ = follower.poll(100) { happening in
          switch happening {
          case .lines(let id, let bytes):
            live.read(ByteText(bytes), of: id, service: String(id.prefix(12)))
          case .runEnded(let id): live.end(id)
          case .event(let event, _):
            live.name(event.container, container: event.name, service: event.service)
            if !words.has("--raw"), let record = ViewedRecord(event) { live.add(event: record) }
          case .logBroken(_, let why, _), .engineLost(_, let why):
            CommandLineProgram.writeError("warning: \(SanitizedText.line(why)); trying again\n")
          case .engineBack: break
          }
        }
        try Self.read(files, into: &live)
      } while .now < sorted && !live.isFull
      return true
    }
  }

  func follow(files intake: EvidenceIntake) throws {
    let logs = LogView(intake)
    var open: [OpenFile] = []
    for file in intake.files where file.kind.isLog {
      guard let path = file.entry.plainFile else { continue }
      let service = logs.service(named: file.container ?? file.path.lastPathPart ?? "")
      open.append((try FollowedFile(path: path, tail: pastLines), path, service))
    }
    guard !open.isEmpty else {
      throw UsageError("--follow needs containers, a pipe, or uncompressed log files")
    }
    try follow(intake, services: open.count > 1 ? Set(open.map(\.service)) : []) { live in
      let count = try Self.read(open, into: &live)
      if count == 0 { Poller.sleep(seconds: 0.1) }
      return true
    }
  }

  /// Says at once which lines will not come, since following has no end to say it at.
  private mutating func warnOfUnfollowedLogs(_ intake: EvidenceIntake, followed: [OpenFile]) {
    var warnings = exchange(&source.notes, with: [])
    for container in intake.containers {
      guard let driver = container.unreadableLogDriver else { continue }
      warnings.append("\(container.name): the log driver \(driver) keeps no lines to show")
    }
    for file in intake.files.compactMap({ Evidence.logFile(at: $0.path) })
    where !followed.contains(where: { $0.service == file.service }) {
      warnings.append(
        "\(file.service): this user cannot follow \(file.path); view shows it without --follow")
    }
    CommandLineProgram.writeError(warnings.warningLines)
  }

  /// Shows what each `step` has read, until it returns false, the output is gone, or Ctrl-C.
  private func follow(
    _ intake: EvidenceIntake = EvidenceIntake(paths: []), services: Set<String> = [],
    live: LiveRecords = LiveRecords(), step: (inout LiveRecords) throws -> Bool
  ) throws {
    var selection = source.selection
    selection.now = Timestamp(rfc3339: Clock.now(context.environment))
    let chosen = LogView(intake).resolving(selection, isFollowed: true)
    var printer = self.printer(chosen, services: services.filter(chosen.isWanted))
    var live = live
    var goesOn = true
    Interruption.holdAll()
    defer {
      printer.endFollowing()
      output.write(printer.takeBytes())
    }
    while goesOn, !context.isInterrupted(), output.isOpen {
      goesOn = try step(&live)
      printer.follow(live.takeBatch(), at: .now, isWanted: chosen.isWanted)
      output.write(printer.takeBytes())
    }
  }

  @discardableResult
  private static func read(_ files: [OpenFile], into live: inout LiveRecords) throws -> Int {
    try files.reduce(0) { count, file in
      try count + read(file.source, file.path, service: file.service, into: &live)
    }
  }

  private static func read(
    _ source: any ByteSource, _ name: String, service: String? = nil, into live: inout LiveRecords
  )
    throws -> Int
  {
    var block = [UInt8](repeating: 0, count: 1 << 16)
    let count = try block.withUnsafeMutableBytes { try source.read(into: $0) }
    block[..<count].withUnsafeBytes { live.read(ByteText($0), of: name, service: service ?? name) }
    return count
  }
}
