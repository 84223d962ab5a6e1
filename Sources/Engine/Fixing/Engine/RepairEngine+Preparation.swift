import Basics
import Collecting
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel

/// What happens between the confirmation and the first edit: data is saved, and dependencies start.
///
/// A development server loads a mounted file as soon as it is written, so neither can come later.
extension RepairEngine {
  /// The time after which a dependency counts as ready if neither a check nor a port shows it.
  private static let unobservedStartSeconds = 10.0

  /// Returns the remedy without the step that has been carried out.
  func prepare(_ planned: Remedy) throws(FixFailure) -> Remedy {
    var remedy = planned
    try takeSnapshots(before: planned)
    guard !site.isInterrupted else { return remedy }
    if let index = remedy.dependencyStep { try start(remedy.steps.remove(at: index).operations) }
    // Outside code that an earlier attempt has left in place may run only now.
    if (tried + [planned]).contains(where: mayChangeData) {
      countedStores = countRows(before: planned)
    }
    return remedy
  }

  private func start(_ operations: [ContainerOperation]) throws(FixFailure) {
    if let failure = run(operations) { throw FixFailure(reason: failure, kind: .notApplied) }
    let names = operations.map(\.service.service)
    let areReady = poll { now, seconds -> Bool? in
      guard seconds < startTimeout, now?.crashed.isDisjoint(with: names) != false else {
        return false
      }
      let areReady = names.allSatisfy { name in
        guard let now, let container = now.container(of: name) else { return false }
        if let health = container.state.health { return health.status == "healthy" }
        let awaitsPort = now.listens(name) != nil && DataStore(container) != nil
        return now.openPortCount(of: container) > 0
          || !awaitsPort && seconds >= Self.unobservedStartSeconds
      }
      return areReady ? true : nil
    }
    guard areReady != true else { return }
    throw FixFailure(
      reason:
        "\(names.listed(max: 4)) did not become ready, so no file was edited; run logtriage to see why",
      kind: .notApplied)
  }
}

extension Remedy {
  /// The index of the step that starts what the edited services need.
  var dependencyStep: Int? {
    guard !files.isEmpty, !isFinal, !ended.isEmpty,
      let index = steps.firstIndex(where: { step in step.kind == .automatic && !step.isDataCheck }),
      steps[index].clusterCalls == nil
    else { return nil }
    return steps[index].operations.allSatisfy { operation in operation.action == .start }
      ? index : nil
  }
}
