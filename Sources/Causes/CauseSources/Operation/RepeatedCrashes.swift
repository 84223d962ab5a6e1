import Basics
import BuiltInPatterns
import Diagnosis
import Docker
import Failures
import Findings
import Health
import Intake
import Remedies
import StackModel

/// Compares the runs of a crashed program, which together say more than the last one.
struct RepeatedCrashes {
  private let stack: ObservedStack
  private let container: ContainerInspection
  private let timeline: ContainerTimeline
  private let lines: [StampedLog.Line]

  private var name: String { container.service }

  /// Returns nil for a server that stores data: its memory grows with them, and its locks guard them.
  init?(_ incident: MeasuredIncident) {
    stack = incident.stack
    guard let container = stack.container(of: incident.root),
      container.hasFailed || container.restartCount > 0,
      !ImageCatalog.builtIn.products(in: container.ownImage, atLeast: .similar).flatMap(\.data)
        .contains(where: \.isStore),
      let timeline = stack.evidence.engine.timelines[incident.root]
    else { return nil }
    (self.container, self.timeline) = (container, timeline)
    lines = stack.lastLines(of: incident.root)
  }

  var candidate: Candidate? { growingMemory ?? staleFile ?? sameInput }

  private func has(_ finding: String) -> Bool {
    stack.findings.finding(finding, about: .service(name)) != nil
  }

  /// A limit that is too low ends a run at its start or at one large item, not after steady work.
  private var growingMemory: Candidate? {
    let kills = timeline.crashes.filter { $0.exitCode == 137 }
    guard has("container/oom-killed"), !has("compose/heap-above-memory-limit"),
      container.restartCount > 0,
      max(kills.count, container.restartCount) >= OperationPolicy.minRepeats
    else { return nil }
    // The growth may have begun at any time in the first run.
    let compared = max(1, min(OperationPolicy.comparedRuns, kills.count - 1))
    let lengths = kills.suffix(compared).map { run -> Double in
      guard let end = run.end, let start = run.start ?? loggedStart(before: end) else { return 0 }
      let work = lines.filter { $0.time >= start && $0.time <= end }.work
      return work.count >= OperationPolicy.minWorkLines ? end.seconds(since: start) : 0
    }
    guard let shortest = lengths.min(), let longest = lengths.max(),
      shortest >= OperationPolicy.minLeakingRun, longest <= OperationPolicy.runSpread * shortest
    else { return nil }
    var candidate = Candidate(
      .memoryGrows, "A memory leak: it grows until it is killed", of: name,
      observed:
        "\(name) works for about \(Int(shortest).duration) after each start, and then reaches its memory limit",
      confidence: .likely)
    candidate.advise(stack.advice(for: name).findMemoryLeak)
    return candidate
  }

  /// When a run logged the line with which the next one begins; the engine keeps only 256 events.
  private func loggedStart(before end: Timestamp) -> Timestamp? {
    guard let next = lines.firstIndex(where: { $0.time > end }) else { return nil }
    return lines[..<next].last { $0.kind == lines[next].kind }?.time
  }

  private var staleFile: Candidate? {
    let text = stack.decisive[name]?.evidence.text ?? ""
    let words = text.split { !$0.isAlphanumeric(or: "/._-") }.map { $0.trimming { $0 == "." } }
    guard has("container/crashes"), text.contains("already") || text.contains(" exists"),
      let path = words.first(where: {
        $0.hasPrefix("/") && ($0.hasSuffix(".pid") || $0.hasSuffix(".lock"))
      })
    else { return nil }
    let mount = container.mount(holding: String(path))
    let isShared = stack.evidence.engine.inspections.values.contains { other in
      other.id != container.id && other.hasProcess
        && other.mounts.contains { $0.isWritable && $0.identity == mount?.identity }
    }
    guard !isShared else { return nil }
    var candidate = Candidate(
      .staleFile, "A stale \(path) blocks the start", of: name,
      observed:
        "A run that is killed leaves this file behind. No other container of the stack can write there",
      confidence: .likely)
    let removal = stack.advice.compose([
      "run", "--rm", "--no-deps", "--entrypoint", "rm", name, String(path),
    ])
    candidate.advise(stack.advice(for: name).removeStaleFile(by: mount == nil ? nil : removal))
    return candidate
  }

  /// A bug or a wrong setting shows from the start of a run; a bad item first ends a working one.
  private var sameInput: Candidate? {
    guard has("container/crashes"), container.restartCount >= OperationPolicy.minRepeats,
      let decisive = stack.decisive[name],
      [nil, .programBug].contains(decisive.failureClass) || stack.trace(of: decisive) != nil,
      decisive.failureClass?.isAboutPeer != true,
      case let identity = decisive.identity,
      let error = lines.last(where: { ErrorIdentity(message: $0.text).includes(identity) })
    else { return nil }
    let crashes = lines.indices.filter { lines[$0].kind == error.kind }
    guard crashes.count > OperationPolicy.minRepeats else { return nil }
    let lastRun = lines[(crashes[crashes.count - 2] + 1)...crashes[crashes.count - 1]]
    let work = lines[..<crashes[0]].suffix(OperationPolicy.linesBeforeCrash).work
    guard work.count >= OperationPolicy.minItemsBeforeCrash, let last = work.last,
      lastRun.count(where: { $0.kind == last.kind }) <= 1
    else { return nil }
    // Several starts repeat a line too, so the last items must be of the one run that crashed.
    let since = work[work.count - OperationPolicy.minItemsBeforeCrash].time
    let banners = lines[..<crashes[0]].filter { $0.kind == lines[0].kind && $0.kind != last.kind }
    let edits = stack.workspace?.services[name]?.files.map(\.saved) ?? []
    let breaks = banners.map(\.time) + timeline.runs.compactMap(\.end) + edits
    let wasRestarted = breaks.contains { $0 > since && $0 < lines[crashes[0]].time }
    let servers = stack.model.dependencies(of: name).sorted()
    // Where others fail too and a server has logged errors, an item is no likelier than that server.
    let ofServers = servers.flatMap { stack.errors[$0] ?? [] }.compactMap(\.time)
    let isShared = stack.failing.count > 1 && ofServers.contains { $0 > last.time }
    guard !wasRestarted, !isShared else { return nil }
    var candidate = Candidate(
      .sameInput, "The same message or item crashes each run", of: name,
      observed:
        "\(name) worked until this error, and has failed on it right after each start since",
      confidence: .likely)
    let place = stack.code(of: decisive)?.location
    candidate.advise(stack.advice(for: name).setItemAside(in: servers, handledAt: place))
    return candidate
  }
}
