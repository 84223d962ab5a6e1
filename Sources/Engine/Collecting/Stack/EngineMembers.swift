import Analysis
import Docker
import Live

/// The members of a bundle that describe the engine and its events; they are read in the background.
struct EngineMembers {
  private let program: DockerProgram
  private let events: Background<SupportBundle.Member>?
  private let infoMember: Background<SupportBundle.Member>

  /// Starts the requests; without a choice of containers, no events are read.
  init(_ program: DockerProgram, eventsOf choice: ContainerChoice?, since: String?) {
    self.program = program
    let info = Background { Self.member("engine-info.json", .info, program) }
    infoMember = info
    events = choice.map { choice in
      Background {
        // Docker rounds a relative time down, which drops the latest events. Podman counts it
        // forward, and gives nothing until "0s".
        let now: String = EngineInfo(json: info.value.bytes).systemTime ?? "1s"
        let request = DockerInvocation.events(choice, since: since ?? "24h", until: now)
        return Self.member("events.jsonl", request, program, .kind(.events))
      }
    }
  }

  /// Waits for the engine's settings alone.
  var info: EngineInfo { EngineInfo(json: infoMember.value.bytes) }

  /// Waits for the responses.
  func read() -> (members: [SupportBundle.Member], info: EngineInfo) {
    let (info, name) = (self.info, "engine-version.json")
    let version =
      info.version.map { SupportBundle.Member(name: name, bytes: Array("\($0)\n".utf8)) }
      ?? Self.member(name, .version, program)
    return ([events?.value, infoMember.value, version].compactMap { $0 }, info)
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
