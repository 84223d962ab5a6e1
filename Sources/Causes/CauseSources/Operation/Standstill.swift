import Basics
import ComposeFile
package import Diagnosis
package import Docker
import Remedies
package import StackModel

/// A reading that is a failure by itself, even if no log has an error.
package struct Standstill {
  private enum Kind {
    case stopped(process: String)
    case lock(waiting: [QueryAnswer.Session], holder: QueryAnswer.Session?)
    case silent(Silence, Silence.Input)
  }

  package let service: MeasuredContainer
  private let kind: Kind

  package static func all(in engine: EngineRecords, _ model: Stack) -> [Standstill] {
    let services = MeasuredContainer.all(in: engine)
    return services.compactMap { service in
      // Another replica may have taken the work over.
      let isAllSilent = {
        services.allSatisfy { $0.name != service.name || $0.reading.silence != nil }
      }
      let kind =
        stopped(service.reading) ?? lock(service.reading)
        ?? silent(service, model).flatMap { isAllSilent() ? $0 : nil }
      return kind.map { Standstill(service: service, kind: $0) }
    }.distinct(by: \.service.name)
  }

  /// What is a fault only beside clients that time out.
  ///
  /// That is one stopped process among working ones, or a short wait behind a long statement.
  static func partial(_ service: MeasuredContainer) -> Standstill? {
    let kind: Kind? =
      service.reading.processes?.stopped.map(Kind.stopped)
      ?? lock(service.reading, countsActiveHolder: true)
    return kind.map { Standstill(service: service, kind: $0) }
  }

  private static func stopped(_ reading: ContainerReading) -> Kind? {
    guard let all = reading.processes, all.isMainStopped || all.areWorkersStopped else {
      return nil
    }
    return all.stopped.map(Kind.stopped)
  }

  private static func lock(_ reading: ContainerReading, countsActiveHolder: Bool = false) -> Kind? {
    let waiting = (reading.answer?.sessions ?? []).filter { $0.state == .waiting }
      .sorted { $0.seconds > $1.seconds }
    guard let longest = waiting.first else { return nil }
    let holder = reading.answer?.holder(blocking: longest)
    // Clients with a timeout never wait for long, however old the lock is.
    let heldSeconds = holder?.state == .active && !countsActiveHolder ? 0 : holder?.seconds ?? 0
    guard max(longest.seconds, heldSeconds) >= OperationPolicy.minLockWait else { return nil }
    return .lock(waiting: waiting, holder: holder)
  }

  /// A worker without work is silent too, so silence counts only against input that goes on.
  private static func silent(_ service: MeasuredContainer, _ model: Stack) -> Kind? {
    guard let silence = service.reading.silence else { return nil }
    // Work arrives through a queue or a folder that both use. A caller would see an error itself.
    func channels(_ name: String) -> Set<String> {
      let volumes = model.service(named: name)?.volumes.filter { $0.kind == .volume } ?? []
      return Set(model.reach(of: name).dropFirst() + volumes.compactMap(\.source))
    }
    let own = channels(service.name)
    let input = silence.inputs.sorted { $0.service < $1.service }.first { input in
      let other = channels(input.service)
      let isItsProxy = own.contains(input.service) && !service.container.publishedPorts.isEmpty
      return !other.contains(service.name) && !isItsProxy && !own.isDisjoint(with: other)
    }
    return input.map { .silent(silence, $0) }
  }

  /// Whether it may only wait for another service that fails.
  package var mayFollow: Bool { if case .silent = kind { true } else { false } }

  /// The cause, without its remedy.
  package var candidate: Candidate {
    let name = service.name
    switch kind {
    case .stopped(let process):
      return Candidate(
        .processStopped, "\(name) is frozen: its process \(process) is stopped", of: name,
        observed:
          "\(process) is in state T, as after SIGSTOP; the container still counts as running")
    case .lock(let waiting, let holder):
      let clients = waiting.compactMap(\.client).distinct()
      let waits =
        waiting.count.counting("session") + (clients.isEmpty ? "" : " of \(clients.listed(max: 3))")
      let held = holder.map { holder in
        "Session \(holder.id) of \(holder.client ?? "a local or outside client") holds the lock, "
          + "and has been \(holder.state.rawValue) for \(holder.seconds.duration)"
      }
      let longest = waiting[0].seconds
      let wait = longest > 0 ? "The longest wait has lasted \(longest.duration)" : nil
      let what = holder?.state == .idleInTransaction ? "An open transaction" : "A lock"
      return Candidate(
        .lockHeld, "\(what) blocks \(waits)", of: name,
        observed: [held, wait].compactMap { $0 }.joined(separator: ". "))
    case .silent(let silence, let input):
      let item = input.request.map { "request to \($0)" } ?? "item"
      var candidate = Candidate(
        .silent, "Processing is stuck: no log output for \(silence.seconds.duration)", of: name,
        observed: "\(name) used to log after each \(item) of \(input.service); "
          + "\(input.unanswered) more have come since", confidence: .likely)
      candidate.cause.first = silence.since
      return candidate
    }
  }

  /// The cause with steps for a person: somebody may have meant the stop or the lock.
  func advised(in stack: Deployment) -> Candidate {
    var candidate = candidate
    let advice = OperatingAdvice(for: service.name, in: stack)
    switch kind {
    case .stopped:
      let isMain = service.reading.processes?.isMainStopped == true
      candidate.advise(advice.resume(container: service.container.name, isMainProcess: isMain))
    case .lock(_, let holder):
      let query = ProductQuery(image: service.container.ownImage)
      candidate.advise(advice.releaseLock(of: holder, asking: query))
    case .silent: candidate.advise(advice.restartStuckWorker)
    }
    return candidate
  }
}
