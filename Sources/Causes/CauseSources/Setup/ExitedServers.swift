import Basics
import Diagnosis
import Docker
import FileMismatches
import Findings
import Health
import Intake
import StackModel

/// Explains the exit of a server that nobody has stopped, and that reports no error.
struct ExitedServers: CauseSource {
  let stack: ObservedStack

  /// No person stops a container this soon after its start.
  private static let maxSeconds: Double = 3
  private static let usageLines: Int = 200

  func candidates(for error: IncidentError) -> [Candidate] {
    guard error.isFirst, !stack.clusterNodes.contains(error.root) else { return [] }
    let timelines = stack.evidence.engine.timelines
    let candidate = servicesAndStoppedPeers(of: error).firstResult { name in
      timelines[name].flatMap { timeline in self.candidate(for: name, timeline) }
    }
    return [candidate].compactMap(\.self)
  }

  /// A server that looks like a finished job belongs to no incident, but its clients miss it.
  private func servicesAndStoppedPeers(of error: IncidentError) -> [String] {
    let refusal = stack.findings.finding("container/peer-not-running", about: .service(error.root))
    return Set([error.root, error.suspect ?? error.root] + (refusal?.values["service"] ?? []))
      .sorted()
  }

  private func candidate(for name: String, _ timeline: ContainerTimeline) -> Candidate? {
    let isLooping = timeline.isCrashLoop(at: stack.evidence.engine.now)
    guard let container = stack.container(of: name), isLooping || timeline.phase == .exited else {
      return nil
    }
    let status = timeline.phase == .running ? timeline.crashes.last?.exitCode : timeline.exitCode
    let chain = FailingProcess(containerOf: name, in: stack.model).unreadCommandChain
    if status == 0, let chain { return stack.candidate(of: chain, in: name, quoting: nil) }
    guard !timeline.wasStopped, !stack.model.awaitedToEnd.contains(name) else { return nil }
    let server = ExitedServer(container, in: stack.model)
    // A program that is in the foreground after all has run for a while, and was then stopped.
    let seconds = timeline.started.flatMap { start in timeline.finished?.seconds(since: start) }
    let isEarly = isLooping || seconds ?? .infinity <= HealthPolicy.startPeriod
    guard isEarly else { return nil }
    if status ?? 0 == 0, let mismatch = server.inBackground {
      return stack.candidate(of: mismatch, in: name, quoting: nil)
    }
    let line = stack.decisive[name]
    guard stack.model.isMeantToRun(container), line.flatMap(stack.trace) == nil else { return nil }
    if let usage = UsageText(Array(stack.tail(of: name).suffix(Self.usageLines))),
      !usage.rejectsArgument,
      status == 0 || usage.serverSubcommand != nil || line?.failureClass == nil
    {
      let mismatch = server.printingUsage(offering: usage.serverSubcommand)
      return stack.candidate(of: mismatch, in: name, quoting: nil)
    }
    let isSeenToEnd = timeline.crashes.last?.end != nil
    guard status == 0, line?.failureClass == nil, stack.errors[name, default: []].isEmpty,
      isLooping || isSeenToEnd || seconds ?? .infinity <= Self.maxSeconds
    else { return nil }
    var candidate = stack.candidate(of: server.withoutReason, in: name, quoting: nil)
    (candidate.ground, candidate.link) = (.earlyExit, .known)
    return candidate
  }
}
