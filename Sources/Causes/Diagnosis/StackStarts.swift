import Basics
import Findings
import Health

/// The services that have not finished starting, whatever their state is so far.
package struct StackStarts: Equatable, Sendable {
  /// Sorted by name.
  package var all: [String] = []
  /// Those that show no fault, and have only run for too short a time.
  package var young: [String] = []
  /// Those that do not accept connections yet.
  package var opening: [String] = []
  /// Those that cannot connect to a starting server yet.
  package var waitingClients: [String] = []

  package init() {}

  init(_ health: StackHealth) {
    func names(_ phase: ServiceHealth.StartPhase?) -> [String] {
      let chosen = health.services.filter { _, service in
        service.start != nil && service.start == phase ?? service.start
      }
      return chosen.keys.sorted()
    }
    all = names(nil)
    young = names(.young).filter { name in health.services[name]?.status.state == .starting }
    opening = names(.opening)
    waitingClients = names(.waitingForServer)
  }

  /// The services about which a summary need say no more than that they are starting.
  var unremarkable: [String] { (young + waitingClients).sorted() }

  /// The summary for those services, such as "db and web are still starting".
  var sentence: String {
    let names = unremarkable
    return "\(Phrase.list(names, max: 3)) \(names.count == 1 ? "is" : "are") still starting."
  }
}
