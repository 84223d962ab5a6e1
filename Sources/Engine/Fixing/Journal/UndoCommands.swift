import Basics
import Diagnosis
import Docker
import Live
import Redaction
import Remedies
import StackModel

/// The commands that take undone edits out of the containers, after the review of any repair.
struct UndoCommands {
  private var commands: [String]
  private var warnings: [String] = []

  init(_ records: [FixJournal.Record], builds: Bool, _ environment: [String: String]) {
    let entries = records.map(\.entry).filter { !$0.commands.isEmpty }
    commands = entries.flatMap { entry in
      builds ? entry.commands : entry.commandsWithoutBuild ?? entry.commands
    }.distinct()
    guard let project = entries.first?.project,
      entries.contains(where: { $0.targets?.isEmpty == false })
    else { return }
    guard let site = Self.site(of: project, environment) else {
      warnings = ["Could not check the containers for files outside volumes, which would be lost."]
      return
    }
    let targets = entries.flatMap { $0.targets ?? [] }
    let operations = targets.compactMap { $0.operation(among: site.containers) }
    var planned = Remedy(cause: "", title: "", steps: [Remedy.Step("Undo", operations: operations)])
    planned.isApplicable = true
    let reviewed = RepairReview(site, isStrict: true).review([planned]).remedies[0]
    // After a broken-off repair, a container may differ from the files by the edit itself.
    let isUnfinished = records.contains(where: \.isOpen)
    let obstacles = reviewed.obstacles.filter { $0.kind != .otherChanges || !isUnfinished }
    let concerns =
      reviewed.effect.concerns + targets.compactMap { $0.concern(among: site.containers) }
    var redactor = Redactor()
    for variable in site.containers.flatMap(\.environment) { redactor.learn(variable) }
    warnings = (obstacles.map(\.warning) + concerns.map(\.text)).distinct().map {
      redactor.redact($0)
    }
    let copies = ContainerOperation.calls(of: reviewed.operations.filter(\.keepsCopy)) ?? []
    commands = copies.compactMap(site.line) + commands
  }

  /// Beside a warning the commands are comments, so that pasting them loses nothing.
  var lines: [String] {
    guard !commands.isEmpty else { return [] }
    let heading = "The containers still run with the edit. To roll them back too"
    guard !warnings.isEmpty else { return [heading + ":"] + commands.map { "  " + $0 } }
    return warnings.map { "DANGER: " + $0 } + [heading + ", if you accept that:"]
      + commands.map { "  # " + $0 }
  }

  private static func site(of project: String, _ environment: [String: String]) -> ProjectSite? {
    let program = DockerProgram(environment: environment)
    guard let listed = try? program.containers(ContainerChoice(project: project)) else {
      return nil
    }
    return try? ProjectSite(program.inspections(of: listed.map(\.name)), environment)
  }
}

extension FixJournal.Entry.Target {
  init(_ operation: ContainerOperation) {
    self.init(
      service: operation.service.service, isRecreated: operation.recreates,
      providers: operation.service.providers, dataFolder: operation.service.dataFolder)
  }

  fileprivate func operation(among containers: [ContainerInspection]) -> ContainerOperation? {
    let own = containers.filter { $0.service == service && !$0.isOneOff }
    guard let container = own.first else { return nil }
    var known = DeployedService(service)
    (known.isComposed, known.container, known.invocation) = (
      true, container.name, container.invocation
    )
    (known.providers, known.dataFolder) = (providers, dataFolder)
    var stack = Deployment()
    if own.count > 1 { stack.scale[service] = own.count }
    return stack.operation(isRecreated ? .recreate(.same) : .restart, on: known)
  }

  /// What the interruption costs now that the service works.
  fileprivate func concern(among containers: [ContainerInspection]) -> RemedyEffect.Concern? {
    let serving = containers.count { $0.service == service && $0.isServing }
    if serving > 1 { return .init(stoppingReplicasOf: service) }
    return serving == 1 && dataFolder != nil ? .init(endingSessionsOf: service) : nil
  }
}
