import Docker
import Intake
import Live

/// The members of a bundle that describe the engine and its events; they are read in the background.
struct EngineMembers {
  private let program: DockerProgram
  /// Whether the user has excluded earlier events.
  private var hasStartTime = false
  private var events: Background<SupportBundle.Member>?
  private let infoMember: Background<SupportBundle.Member>

  /// Starts to ask for the settings, which takes longest: `docker info` runs each of its plugins.
  init(_ program: DockerProgram) {
    self.program = program
    infoMember = Background { Self.member("engine-info.json", .info, program) }
  }

  mutating func requestEvents(of choice: ContainerChoice, since: String?) {
    hasStartTime = since != nil
    events = Background { [self] in
      // Docker rounds a relative time down, which drops the latest events. Podman counts it
      // forward, and gives nothing until "0s".
      let request = DockerInvocation.events(
        choice, since: since ?? "24h", until: info.systemTime ?? "1s")
      var member = Self.member("events.jsonl", request, program, .kind(.events))
      member.bytes = Self.withoutCommands(member.bytes)
      return member
    }
  }

  /// Leaves out the events that quote a `docker exec`, whose statement may hold a user's data.
  private static func withoutCommands(_ events: [UInt8]) -> [UInt8] {
    events.split(separator: 0x0A).filter { line in
      !line.contains(#":"exec_create"#.utf8) && !line.contains(#":"exec_start"#.utf8)
    }.flatMap { $0 + [0x0A] }
  }

  /// Waits for the engine's settings alone.
  var info: EngineInfo { EngineInfo(json: infoMember.value.bytes) }

  /// Leaves out the events of a project of the same name that was started from another folder.
  static func events(_ lines: [UInt8], inFoldersOf containers: [ContainerInspection]) -> [UInt8] {
    let owners = Dictionary(grouping: containers.map(HistoryIndex.Owner.init), by: \.name)
    return lines.split(separator: 0x0A).filter { line in
      let labels = ContainerEvent.labels(inLine: line)
      guard let folder = labels[HistoryIndex.Owner.folderLabel],
        let project = labels["com.docker.compose.project"], let namesakes = owners[project]
      else { return true }
      return namesakes.contains { owner in owner.folder ?? folder == folder }
    }.flatMap { line in line + [0x0A] }
  }

  /// Waits for the responses, and adds the events of some containers that the engine has forgotten.
  func read(for containers: [ContainerInspection], _ environment: [String: String])
    -> [SupportBundle.Member]
  {
    let (info, name) = (self.info, "engine-version.json")
    let version =
      info.version.map { SupportBundle.Member(name: name, bytes: Array("\($0)\n".utf8)) }
      ?? Self.member(name, .version, program)
    var events = self.events?.value
    if let listed = events?.bytes {
      let own = Self.events(listed, inFoldersOf: containers)
      let history = hasStartTime ? nil : EventHistory(containers, environment)
      events?.bytes = history?.completing(own) ?? own
    }
    return [events, infoMember.value, version].compactMap { $0 }
  }

  private static func member(
    _ name: String, _ request: DockerInvocation, _ program: DockerProgram,
    _ content: CollectedStack.Content = .unknown
  ) -> SupportBundle.Member {
    do {
      return SupportBundle.Member(name: name, bytes: try program.query(request), content: content)
    } catch {
      return SupportBundle.Member(name: name, bytes: [], problem: error.reason)
    }
  }
}
