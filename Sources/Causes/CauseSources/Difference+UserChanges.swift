import ComposeFile
import Findings
import Intake
package import Remedies
package import StackModel

extension Difference {
  /// The services that run to an end, by their good states or by the files.
  func jobs(in model: Stack) -> Set<String> {
    // If the jobs were not recorded, any service that is not set up like a server may be one.
    let possible = model.services.filter {
      $0.likelyPorts.isEmpty && !["always", "unless-stopped"].contains($0.restart?.value)
    }
    return model.awaitedToEnd.union(
      model.services.filter(\.looksOneShot).map(\.name) + (jobs ?? possible.map(\.name)))
  }

  /// The changes as the planner of remedies needs them, so that no editor undoes one unnoticed.
  package func userChanges(in model: Stack) -> UserChanges {
    var result = UserChanges(jobs: jobs(in: model))
    result.unchangedServices = Set(provenServices ?? []).subtracting(changes.map(\.shown.service))
    for change in changes where change.shown.workedUntil != nil && change.isOwn != true {
      result.places[change.shown.name, default: []].insert(change.shown.place)
      let affectsJob = result.jobs.contains(change.shown.service)
      if !affectsJob { result.servers.insert(change.shown.service) }
      guard change.mistake == nil || affectsJob else { continue }
      for line in change.shown.lines where line.isAdded {
        let place = "\(change.shown.name):\(line.number)"
        result.lines.insert(place)
        if affectsJob { result.ofJobs.insert(place) }
        if change.hold == .secret || change.hold == .otherData { result.ofLogins.insert(place) }
      }
    }
    return result
  }
}
