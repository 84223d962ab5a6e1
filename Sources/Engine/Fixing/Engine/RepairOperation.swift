package import Diagnosis
import Remedies
import StackModel

/// One thing that ``RepairEngine`` does for an attempt.
enum RepairOperation {
  /// A numbered step of a cluster's repair begins.
  case step(number: String, task: String)
  case writeEdits
  /// Copies files out of a container that will be replaced.
  case save(ContainerOperation)
  case containers([ContainerOperation])
  case cluster(ClusterCall)
}

extension Remedy {
  /// Itself, and then what is tried if it does not help.
  var attempts: [Remedy] { [self] + trials.dropFirst() }

  var isFinal: Bool { effect.kind == .movesData }

  /// Whether its plan and its progress have a line for each step, and no commands.
  var isSummarized: Bool { joinsCluster || isClusterRepair }

  var reverts: Bool { effect.kinds.contains(.reverts) }

  /// The services that run anew after it.
  var started: Set<String> { Set(operations.filter(\.starts).map(\.service.service)) }

  /// The services whose programs end.
  var ended: Set<String> { Set(operations.filter(\.endsProcess).map(\.service.service)) }

  /// The services that take its edits by a reload; beside a start, a reload only renews addresses.
  package var reloaded: Set<String> {
    started.isEmpty ? Set(operations.filter(\.reloads).map(\.service.service)) : []
  }

  /// The services whose images it builds.
  var built: Set<String> { Set(operations.filter(\.builds).map(\.service.service)) }

  /// The same steps with the images that the engine has.
  var withoutBuilds: Remedy {
    replacingActions(by: .recreate(.same)) { operation in operation.action == .recreate(.built) }
  }

  func replacingActions(
    by action: ContainerOperation.Action, where isReplaced: (ContainerOperation) -> Bool
  ) -> Remedy {
    var remedy = self
    for (number, step) in steps.enumerated() {
      for (index, operation) in step.operations.enumerated() where isReplaced(operation) {
        remedy.steps[number].operations[index].action = action
      }
    }
    return remedy
  }

  /// The services in which it takes effect.
  var activated: Set<String> { started.union(reloaded) }

  /// Its operations; copies come first, so that nothing is changed if one fails.
  var plan: [RepairOperation] {
    let needed = steps.filter { $0.kind != .optional }
    var plan: [RepairOperation] = operations.filter(\.keepsCopy).map { .save($0) }
    for (index, step) in needed.enumerated() {
      if isFinal { plan.append(.step(number: "\(index + 1) of \(needed.count)", task: step.task)) }
      if !files.isEmpty, index == needed.firstIndex(where: \.appliesEdits) ?? 0 {
        plan.append(.writeEdits)
      }
      if let calls = step.clusterCalls {
        plan += calls.map { .cluster($0) }
      } else if step.kind == .automatic {
        plan.append(.containers(step.operations.filter { !$0.keepsCopy }))
      }
    }
    return plan
  }

  /// The steps that bring the files into effect, whichever text they have.
  func activation(without spared: Set<String>) -> Remedy {
    let kept = steps.filter { $0.kind == .automatic }.compactMap { step -> Step? in
      var step = step
      step.operations.removeAll {
        !$0.recreates && $0.action != .restart && !$0.reloads || spared.contains($0.service.service)
      }
      return step.operations.isEmpty ? nil : step
    }
    return Remedy(cause: cause, title: title, steps: kept)
  }

  /// A restart or reload of its services without its edits; nil if no service is left.
  func restart(without spared: Set<String>) -> Remedy? {
    // A plain restart may give the nodes of a cluster each other's address.
    var operations = activation(without: spared).steps.filter { $0.clusterCalls == nil }
      .flatMap(\.operations).filter(\.starts)
    guard !operations.isEmpty || !reloaded.isSubset(of: spared) else { return nil }
    for index in operations.indices { operations[index].action = .restart }
    let task = "Restart " + operations.map(\.service.service).joined(separator: ", ")
    var restart = Remedy(cause: cause, title: task, steps: [Step(task, operations: operations)])
    if operations.isEmpty { (restart.title, restart.steps) = ("Reload", []) }
    restart.steps += steps.filter { $0.operations.contains(where: \.reloads) }
    (restart.incident, restart.takenBack) = (incident, takenBack)
    restart.effect.isNamedByError = false
    return restart
  }
}
