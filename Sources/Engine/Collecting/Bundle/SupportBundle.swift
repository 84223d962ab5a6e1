package import Analysis
import Basics
import ComposeFile
import Essentials
import Docker
package import Findings
package import Intake
package import Live
import Redaction
import ReportModel
import StackModel
import Weaviate

/// The redacted evidence of a stack, as the members of an archive.
///
/// Each member is read independently; a failure is recorded in the manifest.
package struct SupportBundle {
  package typealias Member = CollectedStack.Member

  private(set) var source: LiveEvidence
  /// Narrowed to the folder's project where there is a folder.
  private(set) var choice: ContainerChoice
  /// The compose project that is meant; nil for the containers of all projects.
  let project: ProjectChoice?
  /// Whether a project without containers is collected too.
  var acceptsUnstarted = false
  /// Whether the bundle is made for one analysis only.
  var isTemporary = false
  /// Whether only what a reader of the logs needs is collected; the result is `viewed`.
  var isForViewing = false
  private(set) var viewed: ViewedStack?
  /// Whether named containers without files bring the peers that their settings name.
  var bringsPeers = true
  /// Containers that run beside the folder's project, by project; empty for those of none.
  package private(set) var leftOut: [String: Int] = [:]
  let names: [String]
  let since: String?
  /// The period that a report is about.
  var period: (since: Timestamp?, until: Timestamp?)?
  /// The size limit of each log in bytes; the newest lines are kept.
  let logLimit: Int
  let isRedacted: Bool
  /// Whether checks may run read-only programs inside containers.
  package var allowsExec = false
  /// Whether the members may have lines of source code.
  package var includesSource: Bool = true
  /// The time limit for the checks of all containers.
  package var checkSeconds: Double = StackChecker.usualSeconds

  /// The rules by which logs are analysed while the engine delivers them; nil to only save them.
  var knowledge: Background<TriageKnowledge>?

  package private(set) var members: [Member] = []
  /// The members as they were read, with their secrets and their data.
  private(set) var unredacted: [Member] = []
  /// The mounted files that the members lack, in whole or in part.
  package private(set) var omissions: [Omission] = []
  /// Judges the project's files, whose names are given; nil without a project.
  private var dataFiles: (policy: SourcePolicy, names: Set<String>)?
  /// The project as its files give it, and the members that are files of it.
  private var projectFiles: (project: ComposeProject?, names: Set<String>) = (nil, [])
  private(set) var inspections: [ContainerInspection] = []
  /// Nil without a local project.
  var memory: StackMemory?
  var sourceFolder: LocalProject?
  /// The mounted files that the source policy keeps out of the members.
  private(set) var privateTexts: [String] = []
  private var redactor = Redactor(hidesAddresses: true)

  package init(
    _ source: LiveEvidence, choice: ContainerChoice, project: ProjectChoice? = nil, names: [String],
    since: String?, logLimit: Int, isRedacted: Bool
  ) {
    self.source = source
    self.choice = choice
    self.project = project
    self.names = names
    self.since = since
    self.logLimit = logLimit
    self.isRedacted = isRedacted
  }

  /// One message for each member that is incomplete or missing.
  package var problems: [String] {
    members.compactMap { member in member.problem.map { "\(member.name): \($0)" } }
  }

  /// Reads all parts.
  ///
  /// - Throws: Why the engine does not respond: without containers there is nothing to collect.
  package mutating func read(progress: @escaping @Sendable (String) -> Void) throws(DockerProgram
    .Failure)
  {
    source.allowsExec = allowsExec
    // An analysis asks later, since the engine's time has to be that of the inspection.
    let early = isForViewing ? EngineMembers(source.program) : nil
    var list = ListedContainer.lines(try source.program.query(.list(choice)))
    let all = choice == ContainerChoice() ? ListedContainer.list(list) : nil
    var workspace = Workspace(folder: project?.folder ?? "")
    (workspace.isLive, workspace.isWhole) = (isTemporary, names.isEmpty)
    workspace.profiles = source.planned?.profiles ?? []
    if let project, let all {
      (workspace.profiles, workspace.namedService) = (project.options.profiles, project.service)
      choice.project = project.name(among: all, source.environment)
      guard choice.project != nil || acceptsUnstarted || RepairJournals.isOpen(in: project.folder)
      else {
        let compose: String = source.plansPodmanCompose ? "podman-compose" : "docker compose"
        throw DockerProgram.Failure(
          reason: "the project in this folder has no container; \(compose) up -d starts it")
      }
      for container in all
      where container.project != choice.project && container.status == "running" {
        leftOut[container.project ?? "", default: 0] += 1
      }
      if choice.project == nil { workspace.plan = project.plan(beside: all, source.environment) }
      source.planned = workspace.planned
      list = choice.project.map { Self.lines(of: $0, in: list) } ?? []
    }
    var chosen = ListedContainer.list(list).filter { container in
      names.isEmpty
        || names.contains { [container.name, container.service, container.id].contains($0) }
    }
    guard !chosen.isEmpty || workspace.plan != nil else {
      throw DockerProgram.Failure(reason: "no such container; see docker ps --all")
    }
    var engine = early ?? EngineMembers(source.program)
    if !chosen.isEmpty { engine.requestEvents(of: choice, since: since) }
    var parts = chosen.isEmpty ? [] : readInspections(chosen.map(\.id))
    var evidence = source.evidence(of: inspections, engine: engine.info, sharedNetworks: [])
    if chosen.isEmpty, !evidence.site.deniedFiles.isEmpty {
      throw DockerProgram.Failure(reason: evidence.site.reasonWithoutFiles ?? "")
    }
    if evidence.described != nil, !isForViewing {
      let (peers, shared) = source.surroundings(
        of: inspections, among: all, bringsPeers: bringsPeers && choice.labels.isEmpty,
        engine: engine.info)
      chosen += ListedContainer.list(list).filter { peers.contains($0.id) }
      if !peers.isEmpty { parts = readInspections(chosen.map(\.id)) }
      evidence = source.evidence(of: inspections, engine: engine.info, sharedNetworks: shared)
    }
    if !chosen.isEmpty {
      parts.insert(Member(name: "ps.jsonl", bytes: list, content: .kind(.containerList)), at: 0)
    }
    workspace.site = evidence.site
    if isForViewing {
      parts += historyMembers()
      viewed = ViewedStack(
        chosen, inspections, evidence, engine, source, folder: folder(at: evidence.site))
    }
    parts +=
      viewed?.members
      ?? readStack(chosen, workspace, evidence, engine, listed: all, progress: progress)
    if !names.isEmpty { parts = parts.map { Self.restricted($0, to: chosen) } }
    members = includesSource ? parts : parts.withoutSource
    unredacted = members
    if !isTemporary, let dataFiles {
      omissions += members.removeData(among: dataFiles.names, by: dataFiles.policy)
    }
    if isRedacted { redactMembers() }
    members.append(Member(name: "manifest.json", bytes: manifest()))
  }

  private mutating func redactMembers() {
    for member in unredacted where omissions.contains(where: { $0.name == member.name }) {
      redactor.learn(file: member.name, member.bytes, isSecret: false)
    }
    for text in (memory?.formerTexts ?? []) + privateTexts { redactor.learn(text) }
    redactor.formerSecrets = memory?.formerSecrets
    redactor.keep(inspections.flatMap { container in [container.service, container.name] })
    let sources = sourceFolder.map { local in SourceFolder(local.folder, SourcePolicy(nil)) }
    redactor.literals = HiddenLiterals(
      of: members, projectFiles: projectFiles.names, projectFiles.project, sources: sources)
    let values = EnvironmentValues(EvidenceIntake([.collected(original)]))
    values?.learn(into: &redactor)
    if let sources { members.redactSourceLines(from: sources, by: &redactor) }
    members = redactor.redact(members: members)
    if let values { members.hide(values, by: &redactor) }
    omissions = omissions.map { Omission(name: redactor.redact($0.name), reason: $0.reason) }
  }

  /// Adds what a briefing quotes of files that are no members, and returns the paths of those.
  package mutating func addExcerpts(of whole: UnredactedBriefing) -> [String] {
    let names = members.map(\.name)
    var chosen = whole
    chosen.briefing.excerpts = whole.briefing.fitted(to: Briefing.defaultBudget).filter { excerpt in
      excerpt.quotesFile && !names.contains(excerpt.title)
    }
    guard !chosen.briefing.excerpts.isEmpty, let index = names.firstIndex(of: Workspace.name),
      var workspace = Workspace(json: members[index].bytes)
    else { return [] }
    let quoted = isRedacted ? chosen.redacted(by: &redactor) : chosen.briefing
    let files = quoted.excerpts.map { excerpt in (excerpt.title, excerpt.lines) }
    workspace.excerpts = Dictionary(files, uniquingKeysWith: +)
    members[index].bytes = workspace.json
    members[members.count - 1].bytes = manifest()
    return quoted.excerpts.map(\.title)
  }

  /// Tells the reader of the bundle what is still open about an unverified repair.
  package mutating func addUnverifiedRepair(_ observation: String) {
    changeWorkspace { $0.unverifiedRepair = observation }
  }

  /// Tells the reader of the bundle the script of an unfinished repair or restore.
  package mutating func add(_ wayBack: WayBack) {
    var shown: WayBack = wayBack
    if let home = source.environment["HOME"], shown.script.hasPrefix(home + "/") {
      shown.script = "~" + shown.script.dropFirst(home.count)
    }
    if isRedacted { shown.script = redactor.redact(shown.script) }
    changeWorkspace { $0.wayBack = shown }
  }

  private mutating func changeWorkspace(_ change: (inout Workspace) -> Void) {
    guard let index = members.firstIndex(where: { member in member.name == Workspace.name }),
      var workspace = Workspace(json: members[index].bytes)
    else { return }
    change(&workspace)
    members[index].bytes = workspace.json
    members[members.count - 1].bytes = manifest()
  }

  /// A member with the lines about some containers only; the engine lists those of all projects.
  private static func restricted(_ member: Member, to containers: [ListedContainer]) -> Member {
    guard ["ps.jsonl", "events.jsonl"].contains(member.name) else { return member }
    let ids = containers.map { Array($0.id.utf8.prefix(12)) }
    var result = member
    result.bytes = member.bytes.split(separator: UInt8(ascii: "\n"))
      .filter { line in ids.contains { !line.ranges(of: $0).isEmpty } }
      .flatMap { $0 + [UInt8(ascii: "\n")] }
    return result
  }

  /// The lines of a project in the list of all containers.
  private static func lines(of project: String, in list: [UInt8]) -> [UInt8] {
    let lines = list.split(separator: UInt8(ascii: "\n")).map { Array($0) + [UInt8(ascii: "\n")] }
    // The list does not escape commas, so the next label may be a part of the project's name.
    return lines.filter { line in
      ListedContainer.list(line).first?.project?.prefix { $0 != "," } == project[...]
    }.flatMap { $0 }
  }

  /// Reads all that follows from the inspected containers; independent requests run side by side.
  private mutating func readStack(
    _ chosen: [ListedContainer], _ workspace: Workspace, _ evidence: StackEvidence,
    _ engine: EngineMembers, listed: [ListedContainer]?,
    progress: @escaping @Sendable (String) -> Void
  ) -> [Member] {
    let local = localProject(evidence)
    // The checks have little time, which long logs must not take from them.
    progress("checking containers")
    let now = Timestamp.systemTime
    let checked = StackChecker(source.program, allowsExec: allowsExec, seconds: checkSeconds)
      .check(inspections, now: now)
    progress("asking nodes")
    let logins = OwnLogins(source.environment)
    let reader = ContainerLogs(
      program: source.program, inspections: inspections, logins: logins, since: since,
      period: period, limit: logLimit, knowledge: knowledge, progress: progress)
    let logs = Background { reader.members(of: chosen) }
    let engineMembers = engine.read(for: inspections, source.environment)
    let host = HostFacts.read(of: engine.info, at: EngineLocation(environment: source.environment))
    var files = ProjectMembers.all(
      of: evidence, folder: self.folder(at: evidence.site), logs: logs.value.map(\.bytes))
    if let local {
      let found = files.map(\.name)
      privateTexts = files.removePrivateFiles(of: local.folder.sources(of: local.project))
      omissions = found.filter { name in !files.contains { $0.name == name } }
        .map { Omission(name: $0, reason: .withheld) }
    }
    if !isTemporary, let project = evidence.writtenProject ?? evidence.described?.project {
      dataFiles = (SourcePolicy(project), Set(files.map(\.name)))
    }
    let texts = Dictionary(zip(chosen.map(\.id), logs.value.map(\.bytes))) { $1 }
    let events = engineMembers.first { $0.name == "events.jsonl" }?.bytes ?? []
    let responses =
      readResponses(progress) {
        UncleanEnds(
          events: ContainerEvent.list(lines: events).events, logs: texts)
      } + unreachedNodes()
    let stackReader = StackReader(
      source.program, inspections, allowsExec: allowsExec, checkSeconds: checkSeconds)
    let measured = StackReadings(inspections, logs: texts, rules: knowledge?.value.index, now: now)
      .added(to: checked, by: stackReader, logins)
    // The engine holds a container up while it copies from it, so this follows the readings.
    let search = LogFiles(inspections, source, isLocal: host != nil)
    let written = Background { search.read { container in texts[container.id] ?? [] } }
    let folder = workspaceMembers(
      workspace, local, listed: listed, logs: texts, isLocal: host != nil
    ).filter { member in !files.contains { file in file.name == member.name } }
    let built = folder.map(\.name).filter { name in
      name != Workspace.name && local?.folder.timeOfSaving(name) != nil
    }
    projectFiles = (evidence.writtenProject, Set(files.map(\.name) + built))
    let checks = Self.members(of: measured.map(written.value.withUnreadMounts))
    let allLogs = logs.value + written.value.members + historyMembers(logs: texts)
    return Array(
      [checks, files, engineMembers, responses, allLogs, [Self.member(host)], folder].joined())
  }

  // MARK: Parts

  private mutating func readInspections(_ ids: [String]) -> [Member] {
    let name = "inspect.json"
    do {
      let bytes = try source.program.query(.inspect(ids))
      let containers = (try? ContainerInspection.list(json: bytes)) ?? []
      guard !containers.isEmpty else {
        return [Member(name: name, bytes: bytes, problem: "the response cannot be read")]
      }
      inspections = LiveEvidence.separatingProjects(containers)
      return [Member(name: name, bytes: bytes, content: .containers(containers))]
    } catch {
      return [Member(name: name, bytes: [], problem: error.reason)]
    }
  }

  private static func members(of checks: [ContainerCheck]) -> [Member] {
    guard !checks.isEmpty else { return [] }
    return [Member(name: ChecksFile.name, bytes: ChecksFile(checks).json, content: .checks(checks))]
  }

  private func readResponses(
    _ progress: @escaping @Sendable (String) -> Void, ends: () -> UncleanEnds?
  ) -> [Member] {
    source.responses(of: inspections, timeout: 10, uncleanEnds: ends, progress: progress).flatMap {
      response -> [Member] in
      let stem = "api/\(Self.fileName(response.service))/\(Self.fileName(response.request.name))"
      let kind = (200..<300).contains(response.status) ? "json" : "txt"
      return [
        Member(
          name: "\(stem).\(kind)", bytes: response.body,
          problem: response.status == 0 ? String(decoding: response.body, as: UTF8.self) : nil),
        Member(name: "\(stem).status", bytes: Array("\(response.status)\n".utf8)),
      ]
    }
  }

  private func unreachedNodes() -> [Member] {
    source.nodes(inspections).filter { $0.endpoint == nil }.map { node in
      Member(
        name: "api/\(Self.fileName(node.service))/not-asked", bytes: [],
        problem: "this machine has no route to its API; --exec asks it from inside its container")
    }
  }

  private static func member(_ facts: HostFacts?) -> Member {
    let note = ["note": "the engine runs on another machine; see engine-info.json"]
    return Member(name: "host.json", bytes: facts.map { Self.json($0) } ?? Self.json(note))
  }

  // MARK: Manifest

  private struct Manifest: Encodable {
    struct File: Encodable {
      var name: String
      var bytes: Int
      var problem: String?
      var leftOutBytes: Int?
    }

    var schema = "logtriage.collection/1"
    var version = Release.version
    var made = Date().ISO8601Format()
    var redacted: [String: Int]?
    var containers: [String]
    var files: [File]
    var leftOut: [Omission]?
  }

  private func manifest() -> [UInt8] {
    Self.json(
      Manifest(
        redacted: isRedacted ? redactor.pseudonyms.counts : nil,
        containers: inspections.map(\.name).sorted(),
        files: members.map { member in
          Manifest.File(
            name: member.name, bytes: member.bytes.count, problem: member.problem,
            leftOutBytes: member.total.map { max(0, $0 - member.bytes.count) })
        }, leftOut: omissions.isEmpty ? nil : omissions))
  }

  private static func json(_ value: some Encodable) -> [UInt8] {
    Array((value.prettyJSON ?? "").utf8)
  }

  /// A file name that cannot escape its folder.
  static func fileName(_ text: String) -> String {
    let safe = text.map { $0.isAlphanumeric(or: "_.-") ? $0 : "-" }
    let name = String(safe.prefix(120))
    return name.allSatisfy { $0 == "." } ? "-" : name
  }
}
