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

  /// Waits for the responses.
  func read(adding history: EventHistory?) -> [SupportBundle.Member] {
    let (info, name) = (self.info, "engine-version.json")
    let version =
      info.version.map { SupportBundle.Member(name: name, bytes: Array("\($0)\n".utf8)) }
      ?? Self.member(name, .version, program)
    var events = self.events?.value
    if let history, !hasStartTime, let listed = events?.bytes {
      events?.bytes = history.completing(listed)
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
