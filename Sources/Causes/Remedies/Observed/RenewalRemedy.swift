package import ComposeFile
package import Diagnosis
package import Docker
import Findings
package import StackModel

/// The remedy that gives a service a new container, because its files are right already.
package struct RenewalRemedy {
  private let container: ContainerInspection
  private let project: ComposeProject
  private let stack: Deployment

  package init(
    of container: ContainerInspection, in project: ComposeProject, _ stack: Deployment
  ) {
    (self.container, self.project, self.stack) = (container, project, stack)
  }

  /// The remedy, with what else the new container would get or lose besides an intended change.
  ///
  /// Only that of a variable is automatic: the user alone knows whether other edits are finished.
  package func remedy(
    _ cause: String, _ title: String, _ action: ContainerOperation.Action,
    intended: PendingChanges.Change?
  ) -> Remedy {
    let name = container.service
    let evidence = RemedyEvidence(stack: stack, findings: FindingSet(), containers: [container]) {
      _ in []
    }
    let operations = ([name] + project.sharers(of: name)).map { service in
      stack.operation(
        service == name ? action : .recreate(.named), on: stack[service] ?? DeployedService(service)
      )
    }
    var remedy = Remedy(
      cause: cause, title: title, steps: [Remedy.Step(title, operations: operations)])
    var others = PendingChanges(of: container, in: project)
    others.changes.removeAll { $0 == intended && !$0.isOfVolume }
    remedy.obstacles =
      RecreationRisk(project: project, evidence: evidence).obstacles(
        to: operations, edited: project
      )
      .filter { $0.kind != .otherChanges } + others.obstacles.filter { $0.kind == .otherChanges }
    remedy.deployedSetting = intended?.path
    remedy.isApplicable =
      intended?.path.hasPrefix("environment.") == true && remedy.steps[0].kind == .automatic
    return remedy
  }
}
