package import Collecting
import ComposeFile
import Docker
import Findings
import Intake
import Live
import Platform
import Synchronization

/// Finds out whether a pipe carries the logs of a compose project on this engine, and keeps
/// the history of that project.
package final class PipeOrigin: Sendable {
  private let project: ProjectChoice
  private let environment: [String: String]
  /// A pipe that ends before this time is a saved log, of which today's state says nothing.
  private let start = Timestamp(nanoseconds: Timestamp.systemTime.nanoseconds - 5_000_000_000)
  private let window = Mutex(LineWindow(kept: (first: 0, newest: 128 << 10)))
  private let proven = Mutex<String?>(nil)
  private let recorded = Mutex<ProjectHistory?>(nil)
  private let thread = Mutex<Background<Void>?>(nil)
  private let isStopped = Atomic(false)
  /// The line that shows it may leave the window.
  private let wasAttached = Atomic(false)

  package init(_ project: ProjectChoice, _ environment: [String: String]) {
    (self.project, self.environment) = (project, environment)
  }

  package func take(_ bytes: UnsafeRawBufferPointer) { window.withLock { $0.append(bytes) } }

  /// The project's name, once lines have proven it; until then, each call asks the engine.
  package func provenName() -> String? {
    proven.withLock {
      $0 = $0 ?? name(writing: newestLines)
      return $0
    }
  }

  /// The zones that the project's files set; they need no proof from the engine.
  var zones: FollowedZones? { FollowedZones(project.project(environment)) }

  /// Whether the pipe carries the output of `docker compose up`.
  package var isStart: Bool {
    wasAttached.load(ordering: .relaxed) || newestLines.compose?.isStart == true
  }

  /// Whether `docker compose up` has stopped the stack, or does so because of an interruption.
  ///
  /// The state of the containers then says nothing about a fault.
  package func isStackStopped(isInterrupted: Bool) -> Bool {
    let compose = newestLines.compose
    return compose?.hasStoppedStack == true
      || isInterrupted && wasAttached.load(ordering: .relaxed)
  }

  private var newestLines: PipedLines {
    let lines = PipedLines(window.withLock { $0.bytes })
    if lines.compose?.isAttached == true { wasAttached.store(true, ordering: .relaxed) }
    return lines
  }

  /// Nil until the project is proven and followed.
  package var history: ProjectHistory? { recorded.withLock { $0 } }

  /// Follows the project on a thread of its own, as soon as the lines prove it.
  package func follow() { thread.withLock { $0 = $0 ?? Background { self.awaitProof() } } }

  package func stop() {
    isStopped.store(true, ordering: .relaxed)
    thread.withLock { $0.take() }?.value
  }

  private func awaitProof() {
    var (due, pause) = (ContinuousClock.now, Duration.seconds(1))
    while !isStopped.load(ordering: .relaxed) {
      Poller.sleep(seconds: 0.1)
      guard due <= .now else { continue }
      if let name = provenName() { record(name) }
      (due, pause) = (.now + pause, min(pause * 2, .seconds(30)))
    }
  }

  private func record(_ name: String) {
    let program = DockerProgram(environment: environment)
    let follower = StackFollower(
      program: program, choice: ContainerChoice(project: name), names: [],
      tail: WatchOptions().tail, since: nil)
    defer { follower.stop() }
    func add(_ id: String, _ name: String) {
      guard let inspection = try? program.query(.inspect([id])) else { return }
      recorded.withLock { $0?.add(container: id, name: name, inspection: inspection) }
    }
    guard let listed = try? follower.start() else { return }
    recorded.withLock { $0 = ProjectHistory() }
    for container in listed { add(container.id, container.name) }
    while !isStopped.load(ordering: .relaxed) {
      _ = follower.poll(100) { happening in
        if case .event(let event, _) = happening, event.action == "start" {
          add(event.container, event.name)
        }
        recorded.withLock { $0?.take(happening) }
      }
    }
  }

  private func name(writing lines: PipedLines) -> String? {
    let program = DockerProgram(environment: environment)
    let listed = (try? program.containers()) ?? []
    guard let name = project.name(among: listed, environment) else { return nil }
    let own = listed.filter { $0.project == name && !$0.isOneOff }
    if let compose = lines.compose {
      guard compose.hasOnlyErrors(shownBy: own) else { return nil }
      if compose.isAbout(own, within: Timestamp.systemTime.seconds(since: start)) { return name }
    }
    let isProven = lines.are(of: own, upTo: start) {
      (try? program.query(.logs($0.id, since: nil, tail: 5000, isFollowed: false))) ?? []
    }
    return isProven ? name : nil
  }
}
