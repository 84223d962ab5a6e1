import Analysis
import Basics
import Docker
import Findings
package import Live
import LogStream
import Redaction
import Rules
import Weaviate

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The redacted evidence of a stack, as the members of an archive.
///
/// Each member is read independently; a failure is recorded in the manifest.
package struct SupportBundle {
  /// One file of the archive.
  package struct Member {
    package var name: String
    package var bytes: [UInt8]
    /// Why the member is incomplete or missing.
    var problem: String?
    /// Bytes of the source before older ones were left out; nil where it is whole.
    var total: Int?
    /// Whether all of it is a secret, such as a password file.
    var isSecret = false
  }

  private(set) var source: LiveEvidence
  /// Narrowed to the folder's project where there is a folder.
  private(set) var choice: ContainerChoice
  /// The compose project that is meant; nil for the containers of all projects.
  let project: ProjectChoice?
  /// Whether a project without containers is collected too.
  var acceptsUnstarted = false
  /// Whether the bundle is made for one analysis only.
  var isTemporary = false
  /// Containers that run beside the folder's project, by project; empty for those of none.
  package private(set) var leftOut: [String: Int] = [:]
  let names: [String]
  let since: String?
  /// The size limit of each log in bytes; the newest lines are kept.
  let logLimit: Int
  let isRedacted: Bool
  /// Whether checks may run read-only programs inside containers.
  package var allowsExec = false
  /// The time limit for the checks of all containers.
  package var checkSeconds: Double = StackChecker.usualSeconds

  /// The rules by which logs are analysed while the engine delivers them; nil to only save them.
  var index: RuleIndex?
  /// The analysed logs, of those that were kept exactly as they were delivered.
  private(set) var streamedLogs: [LogPart] = []

  package private(set) var members: [Member] = []
  private(set) var inspections: [ContainerInspection] = []
  private var redactor = Redactor()

  /// The timeout for one log.
  private static let logSeconds = 60.0
  /// Bytes of all logs together, at most.
  private static let allLogsLimit = 512 << 20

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
  package mutating func read(progress: @escaping (String) -> Void) throws(DockerProgram.Failure) {
    var list = try source.program.query(.list(choice))
    let all = choice == ContainerChoice() ? ListedContainer.list(list) : nil
    var workspace = Workspace(folder: project?.folder ?? "")
    (workspace.isLive, workspace.isWhole) = (isTemporary, names.isEmpty)
    if let project, let all {
      (workspace.profiles, workspace.namedService) = (project.options.profiles, project.service)
      choice.project = project.name(among: all, source.environment)
      guard choice.project != nil || acceptsUnstarted else {
        throw DockerProgram.Failure(
          reason: "the project in this folder has no container; docker compose up -d starts it")
      }
      for container in all
      where container.project != choice.project && container.status == "running" {
        leftOut[container.project ?? "", default: 0] += 1
      }
      if choice.project == nil { workspace.plan = project.plan(beside: all, source.environment) }
      source.planned = workspace.planned
      list = choice.project == nil ? [] : try source.program.query(.list(choice))
    }
    let chosen = ListedContainer.list(list).filter { container in
      names.isEmpty
        || names.contains { [container.name, container.service, container.id].contains($0) }
    }
    guard !chosen.isEmpty || workspace.plan != nil else {
      throw DockerProgram.Failure(reason: "no such container; see docker ps --all")
    }
    var parts: [Member] = []
    if !chosen.isEmpty {
      parts.append(Member(name: "ps.jsonl", bytes: ListedContainer.lines(list)))
      parts += readInspections(chosen.map(\.id))
    }
    progress("checking containers")
    parts += readChecks()
    let evidence = source.evidence(of: .init(inspections: inspections))
    parts += ProjectMembers.all(of: evidence, folder: source.projectFiles(inspections)?.folder)
    parts += readEngine().filter { !chosen.isEmpty || $0.name != "events.jsonl" }
    progress("asking nodes")
    parts += readResponses() + unreachedNodes()
    // All logs together are held in memory.
    let limit = min(logLimit, Self.allLogsLimit / max(1, chosen.count))
    for container in chosen {
      progress("reading the log of \(container.name)")
      parts.append(
        readLog(container, limit) {
          progress("reading the log of \(container.name): \($0 >> 20) MB")
        })
    }
    let logs = Dictionary(zip(chosen.map(\.id), parts.suffix(chosen.count).map(\.bytes))) { $1 }
    let host = HostFacts.read(
      of: EngineInfo(json: parts.first { $0.name == "engine-info.json" }?.bytes ?? []),
      at: EngineLocation(environment: source.environment))
    parts.append(Self.member(host))
    parts += workspaceMembers(workspace, evidence, listed: all, logs: logs, isLocal: host != nil)
    members = redacted(parts)
    members.append(Member(name: "manifest.json", bytes: manifest()))
  }

  // MARK: Parts

  private mutating func readInspections(_ ids: [String]) -> [Member] {
    let name = "inspect.json"
    do {
      let bytes = try source.program.query(.inspect(ids))
      inspections = LiveEvidence.separatingProjects(
        (try? ContainerInspection.list(json: bytes)) ?? [])
      let problem = inspections.isEmpty ? "the response cannot be read" : nil
      return [Member(name: name, bytes: bytes, problem: problem)]
    } catch {
      return [Member(name: name, bytes: [], problem: error.reason)]
    }
  }

  private func readChecks() -> [Member] {
    let checks = StackChecker(source.program, allowsExec: allowsExec, seconds: checkSeconds)
      .check(inspections, now: .systemTime)
    return checks.isEmpty ? [] : [Member(name: ChecksFile.name, bytes: ChecksFile(checks).json)]
  }

  private func readEngine() -> [Member] {
    let requests: [(String, DockerInvocation)] = [
      // Podman gives nothing until "0s".
      ("events.jsonl", .events(choice, since: since ?? "24h", until: "1s")),
      ("engine-info.json", .info), ("engine-version.json", .version),
    ]
    return requests.map { name, request in
      do throws(DockerProgram.Failure) {
        return Member(name: name, bytes: try source.program.query(request))
      } catch {
        return Member(name: name, bytes: [], problem: error.reason)
      }
    }
  }

  private mutating func readLog(
    _ container: ListedContainer, _ limit: Int, progress: @escaping (Int) -> Void
  ) -> Member {
    let inspection = inspections.first { $0.id == container.id }
    let (driver, service) = (inspection?.logDriver ?? "", inspection?.service ?? container.service)
    let isAlone = inspections.count { $0.service == service } <= 1
    let name = service.isEmpty || !isAlone ? container.name : service
    let path = "logs/\(Self.fileName(name)).log"
    var streamed: LogPart?
    let part = LogTail.read(
      container.id, source.program, driver: driver, since: since, limit: limit,
      seconds: Self.logSeconds, progress: progress
    ) { source in streamed = index.flatMap { try? LogPart(streaming: source, path: path, $0) } }
    if part.isStreamed, let streamed { streamedLogs.append(streamed) }
    return Member(
      name: path, bytes: part.bytes, problem: part.problem,
      total: part.total > part.bytes.count ? part.total : nil)
  }

  private func readResponses() -> [Member] {
    source.responses(of: inspections, timeout: 10).flatMap { response -> [Member] in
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
        problem: "this machine has no route to its API; publish its port, or use `logtriage "
          + "cluster --node URL`")
    }
  }

  private static func member(_ facts: HostFacts?) -> Member {
    let note = ["note": "the engine runs on another machine; see engine-info.json"]
    return Member(name: "host.json", bytes: facts.map { Self.json($0) } ?? Self.json(note))
  }

  // MARK: Redaction

  private mutating func redacted(_ parts: [Member]) -> [Member] {
    guard isRedacted else { return parts }
    redactor.keep(inspections.flatMap { [$0.service, $0.name] })
    // Settings first: they name the passwords that logs print unlabelled.
    for part in parts where !part.name.hasPrefix("logs/") {
      let text = String(decoding: part.bytes, as: UTF8.self)
      redactor.learn(text)
      guard part.isSecret else { continue }
      for line in text.split(whereSeparator: \.isNewline) { redactor.learn(secret: String(line)) }
    }
    return parts.map { part in
      var part = part
      guard !part.isSecret else {
        part.bytes = Array(redactor.hide(lines: String(decoding: part.bytes, as: UTF8.self)).utf8)
        return part
      }
      var pieces = TextPieces(MemorySource(part.bytes))
      part.bytes = []
      while let piece = try? pieces.next() { part.bytes += redactor.redact(piece) }
      part.problem = part.problem.map { redactor.redact($0) }
      return part
    }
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
  }

  private func manifest() -> [UInt8] {
    Self.json(
      Manifest(
        redacted: isRedacted ? redactor.counts : nil, containers: inspections.map(\.name).sorted(),
        files: members.map { member in
          Manifest.File(
            name: member.name, bytes: member.bytes.count, problem: member.problem,
            leftOutBytes: member.total.map { max(0, $0 - member.bytes.count) })
        }))
  }

  private static func json(_ value: some Encodable) -> [UInt8] {
    Array((value.prettyJSON ?? "").utf8)
  }

  /// A file name that cannot escape its folder.
  private static func fileName(_ text: String) -> String {
    let safe = text.map { $0.isAlphanumeric(or: "_.-") ? $0 : "-" }
    let name = String(safe.prefix(120))
    return name.allSatisfy { $0 == "." } ? "-" : name
  }
}
