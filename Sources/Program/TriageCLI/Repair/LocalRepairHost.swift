import Essentials
import Analysis
import Basics
import Collecting
import ComposePatch
import Docker
import Findings
import Fixing
import Live
import Platform
import Redaction
import ReportModel
import Weaviate
import WeaviateAdmin

/// This machine, for the repair commands: its engine, the current folder and standard error.
struct LocalRepairHost: RepairHost {
  let commandContext: CommandContext
  /// The files that were named with `-f`.
  let composeFiles: [String]
  let isQuiet: Bool
  /// The line that stands for the plan and the routine progress; nil where those are printed.
  let heading: StepHeading?
  let signOfLife: SignOfLife

  private static let maxOutput = 256 << 20
  private static let fileAdvice =
    "Check the free space and the permissions of its folder, and run {command} again"

  func docker(_ call: EngineCall) throws -> String {
    // The variable would make `up` delete the containers of services that the files lack.
    let environment = commandContext.environment.merging(["COMPOSE_REMOVE_ORPHANS": "false"]) { $1 }
    var bytes: [UInt8] = []
    do {
      let file = try call.output.map { try NewFile(path: $0, isPrivate: true) }
      try DockerProgram(environment: commandContext.environment).transfer(
        call.arguments, environment: environment, input: call.input,
        joinsErrors: call.joinsErrors
      ) { chunk in
        if let file { return try file.write(chunk) }
        guard bytes.count < Self.maxOutput else {
          throw DockerProgram.Failure(reason: "its output is too long")
        }
        bytes += chunk
      }
      try file?.finish()
    } catch let error as DockerProgram.Failure {
      let command = call.arguments.prefix { $0 != "-ec" }.joined(separator: " ")
      throw RepairError.failed(
        "`docker \(command)` failed: \(error.reason)", next: "Fix that, and run {command} again"
      )
    } catch let error as SystemError {
      throw RepairError.failed(
        "\(call.output ?? "") cannot be written: \(error.reason)", next: Self.fileAdvice)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  func size(of path: String) -> Int? { try? FileMetadata(path: path).size }

  var freeKilobytes: Int? {
    let environment = commandContext.environment
    // The state folder may not exist yet.
    return [StateFolder.path(environment), environment["XDG_STATE_HOME"] ?? environment["HOME"]]
      .compactMap { $0.flatMap(FileSystem.space) }.first.map { Int($0.freeBytes >> 10) }
  }

  func isTaken(_ port: WeaviateAdmin.PublishedPort) -> Bool {
    let name = SocketAddress.Name(host: port.address, port: UInt16(clamping: port.number))
    guard let address = SocketAddress.resolve([name], timeout: 1)[name]?.first,
      let socket = try? Socket(connectingTo: address)
    else { return false }
    _ = Poller.wait(reading: [], writing: [socket.descriptor], timeout: .seconds(1))
    return !socket.hasFailed
  }

  var reachesContainers: Bool {
    let program = DockerProgram(environment: commandContext.environment)
    guard Machine.runsContainers, let json = try? program.query(.info) else { return false }
    let info = EngineInfo(json: json)
    return info.virtualMachine == nil && !info.isRootless
  }

  func entries(of folder: String) -> [String] {
    (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
  }

  func read(_ path: String) -> String? {
    (try? commandContext.readFile(path)).map { String(decoding: $0, as: UTF8.self) }
  }

  func write(_ text: String, to path: String) throws { try write(Array(text.utf8), to: path) }

  /// Replaces a file and keeps its owner and mode; a new one is private, as it may hold secrets.
  private func write(_ bytes: [UInt8], to path: String) throws {
    // The file behind a link is the one that is replaced.
    let path: String = FolderProject.resolved(path)
    let old = try? FileMetadata(path: path)
    do {
      try FileSystem.makeFolders(path.folderPrefix)
      try NewFile.write(bytes, to: path, isPrivate: true)
    } catch {
      throw RepairError.failed("\(path) cannot be written: \(error.reason)", next: Self.fileAdvice)
    }
    guard let old else { return }
    // Only root can give a file away, and only root has taken it.
    try? FileManager.default.setAttributes(
      [.ownerAccountID: UInt(old.owner), .groupOwnerAccountID: UInt(old.group)], ofItemAtPath: path)
    try FileManager.default.setAttributes(
      [.posixPermissions: UInt(old.mode & 0o7777)], ofItemAtPath: path)
  }

  func rename(_ path: String, to newPath: String) throws {
    guard (try? FileManager.default.moveItem(atPath: path, toPath: newPath)) != nil else {
      throw RepairError.failed("\(path) cannot be renamed to \(newPath)", next: Self.fileAdvice)
    }
  }

  func remove(_ path: String) { try? FileManager.default.removeItem(atPath: path) }

  func setEnvironment(_ values: [String: [String: String?]]) throws {
    let changes = values.sorted { $0.key < $1.key }.flatMap { service, variables in
      variables.sorted { $0.key < $1.key }.map {
        SettingChange(service: service, path: "environment.\($0.key)", value: $0.value)
      }
    }
    let files = ComposeFiles(composeFiles)
    let patch: ComposePatch
    do {
      patch = try ComposePatch(changes, files: files.names) { [commandContext] in
        try? commandContext.readFile(files.folder + $0)
      }
    } catch {
      throw RepairError.refused(
        .fileNotEditable, "the compose file cannot be edited (\(error))",
        next: "Make the edit above by hand, and run {command} again")
    }
    for file in patch.files { try replace(files.folder + file.path, file.before, by: file.after) }
  }

  /// Edits a file, and keeps a copy; an earlier step may have edited it too.
  func replace(_ path: String, _ before: [UInt8], by after: [UInt8]) throws {
    let copy: String = "\(path).before" + (size(of: "\(path).before") == nil ? "" : ".\(Int(now))")
    try write(before, to: copy)
    do {
      try FixJournal(commandContext.environment).edit(
        [.init(path: FolderProject.resolved(path), before: before, after: after)],
        in: FolderProject.resolved("."), isFinal: true)
    } catch {
      throw RepairError.failed(error.reason, next: Self.fileAdvice)
    }
    log(
      "edited \(path.lastPathPart ?? path); \(copy.lastPathPart ?? copy) has it as this step found it"
    )
  }

  func take(_ cluster: ClusterSnapshot) throws -> String {
    var snapshot: Snapshot
    let nodes = (try? ContainerInspection.list(json: Array(cluster.containers.utf8))) ?? []
    do {
      snapshot = try Snapshot(ofCluster: nodes) { $0.contains(".logtriage-") }
    } catch {
      throw RepairError.failed(error.reason, next: Self.fileAdvice)
    }
    let journal = "\(FolderProject.resolved("."))/\(cluster.journal.path)"
    snapshot.files.append(journal)
    snapshot.earlierTexts[journal] = cluster.journal.text
    snapshot.clients = cluster.clients
    snapshot.note(
      groups: cluster.startOrder.groups, leaders: cluster.startOrder.leaders,
      collections: cluster.collections)
    snapshot.keep(settings: cluster.settings, withVariablesOf: nodes)
    let taken = SnapshotStore(commandContext.environment).take(snapshot, progress: logLines)
    if let script = taken.script { return script }
    guard !isInterrupted else { throw RepairError.interrupted }
    throw RepairError.failed(taken.failure ?? "it is incomplete", next: Self.fileAdvice)
  }

  func save(_ folder: NodeFolder, as archive: String) throws {
    try transfer(.save, archive, folder, failing: "the data of \(folder.name) is not saved")
  }

  func load(_ archive: String, into folder: NodeFolder) throws {
    try transfer(.load, archive, folder, failing: "\(archive) is not unpacked")
  }

  private func transfer(
    _ direction: SnapshotStore.Transfer, _ archive: String, _ folder: NodeFolder,
    failing outcome: String
  ) throws {
    let kind: Snapshot.Part.Kind =
      switch folder.place {
      case .container: .container
      case .memory: .memory
      case .mounts: .mounts
      }
    let snapshot = Snapshot(ofFolder: folder.path, kind, in: folder.container, name: folder.name)
    let store = SnapshotStore(commandContext.environment)
    guard let failure = store.transfer(direction, archive, of: snapshot, progress: logLines) else {
      return
    }
    guard !isInterrupted else { throw RepairError.interrupted }
    throw RepairError.failed(
      "\(outcome): \(failure)",
      next: "Keep the containers, their volumes and the archives. Fix that, and run {command} again"
    )
  }

  private func logLines(_ text: String) {
    for line in text.split(separator: "\n") { logProgress(String(line)) }
  }

  func diagnose(_ project: String) -> (certain: [String], doubtful: [String]) {
    let environment = commandContext.environment
    guard let knowledge = try? TriageKnowledge(environment, adding: [], inputs: []) else {
      return ([], [])
    }
    let reading = LiveEvidence(environment: environment).analysis(ofProject: project, knowledge)
    let findings = reading?.outcome.report.findings ?? []
    let emptied = findings.filter { $0.id == "weaviate/shards-emptied" }
    let unreadable: [String] = findings.filter { $0.id == "weaviate/api/objects-lost" }
      .flatMap { $0.values["collection"] ?? [] }
    func parts(_ key: String) -> [String] { emptied.flatMap { $0.values[key] ?? [] }.distinct() }
    return (parts("parts") + unreadable.distinct(), parts("doubtful-parts"))
  }

  func damage(of service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  {
    ClusterDamageStore(commandContext.environment).update(service, in: project, change)
  }

  var now: Double { Date().timeIntervalSince1970 }

  func pause(_ seconds: Double) { Poller.sleep(seconds: max(1, seconds)) }

  var isInterrupted: Bool { commandContext.isInterrupted() }

  func ask(_ question: String) -> String? {
    guard commandContext.terminal.inputIsTerminal else { return nil }
    heading?.show()
    return signOfLife.suspended {
      CommandLineProgram.writeError(SanitizedText.lines(question))
      // Signals are held during a repair, and Ctrl-C must still end the question.
      while Poller.wait(reading: [.standardInput], timeout: .milliseconds(200)).isEmpty {
        if isInterrupted { return nil }
      }
      return readLine()?.lowercased()
    }
  }

  func log(_ line: String) {
    guard !isQuiet, heading?.plan.contains(line) != true else { return }
    signOfLife.noteLine()
    heading?.show()
    CommandLineProgram.writeError(Self.printable(line) + "\n")
  }

  func logPlan(_ line: String) {
    heading?.show()
    logProgress(line)
  }

  func logProgress(_ line: String) {
    guard let heading else { return log(line) }
    signOfLife.note(progress: Self.printable(line))
    heading.showProgress(Self.printable(line))
  }

  private static func printable(_ line: String) -> String {
    var redactor = Redactor()
    redactor.learn(line)
    return SanitizedText.line(redactor.redact(line))
  }
}
