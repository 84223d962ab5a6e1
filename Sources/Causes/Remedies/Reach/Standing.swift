import ComposeFile
package import Docker
import Findings
import Health
import StackModel

/// What the containers of a service do before a repair; `--yes` may change only those that fail.
enum Standing: String {
  case failing = "fails"
  case working = "does not fail"
  case partlyWorking = "has replicas that do not fail"
  case stopped = "may have been stopped on purpose"
  case finished = "has finished"
  case absent = "was never started"
  /// The evidence has no containers, so a script finds out where it runs.
  case unknown = "was not seen"

  var mayChange: Bool { self == .failing || self == .unknown }
  var isIdle: Bool { [.stopped, .finished, .absent].contains(self) }
}

extension RemedyEvidence {
  func standing(of name: String) -> Standing {
    let own = containers(of: name)
    let state = health[name]?.status.state
    if own.isEmpty, state?.isTrouble != true || state == .stopped {
      guard containers.isEmpty else { return .absent }
      if state == nil || state == .unknown { return .unknown }
    }
    if state == .completed { return .finished }
    if let created = own.first, own.allSatisfy({ $0.state.status == "created" }) {
      // `up` leaves a container so if it cannot start, or if a service that it waits for fails.
      let waits = model.service(named: name)?.dependencies.isEmpty == false
      return waits || !created.state.error.isEmpty || state == .failing ? .failing : .absent
    }
    if state == .stopped || own.contains(where: \.state.isPaused) { return .stopped }
    guard let state else { return .unknown }
    guard state.isTrouble else { return health[name]?.isDown == true ? .stopped : .working }
    let crashed = own.count(where: \.hasOwnFailure)
    return crashed > 0 && crashed < own.count ? .partlyWorking : .failing
  }

  /// Whether a server does no work although it logs no error, since all its clients fail.
  func servesNobody(_ server: String) -> Bool {
    let clients = health.filter { name, client in
      model.dependencies(of: name).union(client.status.dependsOn).contains(server)
    }
    let standings = clients.keys.map(standing).filter { !$0.isIdle }
    return Set(standings) == [.failing]
      && containers(of: server).allSatisfy(\.publishedPorts.isEmpty)
  }

  /// Whether a service has several containers that run, and that no health check has given up on.
  func hasServingReplicas(_ name: String) -> Bool {
    containers(of: name).count(where: \.isServing) > 1 && health[name]?.isLooping != true
  }

  /// Whether a container of the service runs, and not merely between two crashes.
  func isUp(_ name: String) -> Bool {
    let own = containers(of: name)
    return own.contains { $0.state.status == "running" || $0.state.isPaused }
      && !(health[name]?.isLooping == true && own.count == 1)
  }
}

extension ContainerInspection {
  package var isServing: Bool {
    !isOneOff && state.status == "running" && state.health?.status != "unhealthy"
  }

  /// Whether the engine shows a failure of this one replica.
  fileprivate var hasOwnFailure: Bool {
    state.status != "running" || restartCount > 0 || state.wasOutOfMemory
      || state.health?.status == "unhealthy"
  }
}
