import ComposeFile
package import Diagnosis
package import Findings

extension ObservedStack {
  /// The sources of causes beside the cause files and the mismatches; their order does not matter.
  package func causeSources(inputs: [InputSummary]) -> [any CauseSource] {
    let stack = self
    let refused = RefusedFiles(stack: stack, inputs: inputs)
    var sources: [any CauseSource] = [refused, OwnCode(stack: stack), ComposeOutput(stack: stack)]
    sources += [FailedCommand(stack: stack), MisreadScript(stack: stack)]
    sources += [MisplacedFile(stack: stack), UnreachedContainer(stack: stack)]
    sources += [FailedJobs(stack: stack), TakenPort(stack: stack), SuspectedChanges(stack: stack)]
    sources += [UpgradedImages(stack: stack), StartupCauses(stack: stack)]
    sources += [OperatingCauses(stack: stack), ReplacedFiles(stack: stack)]
    sources += [MissingDependencies(stack: stack), ImageVersions(stack: stack)]
    sources += [FailedBuildCause(stack: stack), ProjectFileCauses(stack: stack)]
    sources += [ExitedServers(stack: stack), ClosedFolders(stack: stack)]
    sources += [MissingEnvironment(stack: stack), SkippedInitScripts(stack: stack)]
    sources += [MissingTables(stack: stack), UpdatedPackages(stack: stack)]
    sources += [WrongVariables(stack: stack), MissingFiles(stack: stack)]
    sources += [MisspeltNames(stack: stack), NeededVersions(stack: stack)]
    sources.append(FailedHealthChecks(stack: stack))
    guard let project = stack.project else { return sources }
    sources.append(AbsentPeer(stack: stack, project: project))
    sources += project.services.prefix(256).compactMap { PendingEdits(of: $0, in: project, stack) }
    guard let workspace = stack.workspace else { return sources }
    return sources + [StartObstacles(stack: stack, project: project, workspace: workspace)]
  }
}
