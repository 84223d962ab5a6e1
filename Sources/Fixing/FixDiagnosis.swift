package import Analysis
package import Diagnosis
package import Docker
package import Redaction
import Findings
import ReportModel

/// One analysis, as `fix` needs it.
package struct FixDiagnosis {
  /// The assessment with its secrets, for the files and the commands.
  package var assessment: Assessment
  /// The same without secrets, for the screen.
  package var shown: Assessment
  package var redactor: Redactor
  /// The containers of a running stack; none for saved input.
  package var containers: [ContainerInspection] = []
  package var problems: [String] = []
  var checks: [ContainerCheck] = []

  /// The causes whose steps come from a `.logtriage` folder.
  package var untrusted: Set<String> = []
  /// The kinds of obstacles that the user has accepted.
  package var accepted: Set<Remedy.Obstacle.Kind> = []

  /// The project's settings files by their paths, from which an edit may copy a hidden value.
  var projectFiles: [String: [UInt8]] = [:]
  var redacts = true

  package var isBroken: Bool { assessment.isBroken }

  /// The services that publish a TCP port and were seen without any listening socket.
  package var notListening: Set<String> {
    let silent = Set(checks.filter { $0.listeners?.isEmpty == true }.map(\.container))
    return Set(
      containers.filter { container in
        silent.contains(container.name)
          && container.publishedPorts.contains { $0.containerPort.hasSuffix("/tcp") }
      }.map(\.service))
  }

  /// The services that run without a crash, and have not passed their first check or opened their port.
  package var starting: Set<String> {
    let checked = containers.filter { $0.state.health?.status == "starting" }.map(\.service)
    let failing = assessment.services.filter { $0.state == .failing }.map(\.name)
    return notListening.union(checked).intersection(running).subtracting(failing)
  }

  /// The services whose containers run, and not merely between two crashes.
  package var running: Set<String> {
    let byService = Dictionary(grouping: containers, by: \.service)
    return Set(
      byService.filter { _, own in
        own.allSatisfy { container in
          let uptime = checks.first { $0.container == container.name }?.uptimeSeconds ?? 0
          return container.state.status == "running"
            && (container.restartCount == 0 || uptime >= Self.steadySeconds)
        }
      }.keys)
  }

  /// The services with a container that has ended with an error, and does not run again yet.
  package var crashed: Set<String> {
    Set(containers.filter { $0.state.status != "running" && $0.state.exitCode != 0 }.map(\.service))
  }

  /// The uptime after which a container that has been restarted counts as running.
  private static let steadySeconds = 60

  /// The cause that a remedy repairs.
  package func cause(ofRemedy index: Int) -> CauseScore? {
    let id = assessment.remedies[index].cause
    let earlier = assessment.remedies[..<index].count { $0.cause == id }
    return assessment.causes.filter { $0.id == id }.dropFirst(earlier).first
  }

  /// The indices of the remedies that repair the first cause of an incident.
  ///
  /// A further cause may be a symptom of the first, so only a fresh diagnosis can tell.
  package var leadingRemedies: [Int] {
    var incidents: Set<String?> = []
    return assessment.remedies.indices.filter {
      incidents.insert(cause(ofRemedy: $0)?.incident).inserted
    }
  }

  /// The obstacles to a remedy that the user has not accepted, without secrets.
  package func obstacles(toRemedy index: Int) -> [Remedy.Obstacle] {
    shown.remedies[index].obstacles.filter { !accepted.contains($0.kind) }
  }

  /// Whether `fix --apply` may carry out a remedy.
  package func canApply(remedy index: Int) -> Bool {
    assessment.remedies[index].isApplicable && obstacles(toRemedy: index).isEmpty
  }
}

extension FixDiagnosis {
  package init(_ reading: BundleReading, isRunning: Bool, redacts: Bool) {
    let report = reading.outcome.report
    containers = isRunning ? reading.outcome.containers : []
    checks = reading.outcome.checks
    redactor = Redactor()
    redactor.keep(report.meaningfulNames)
    // The script is run on this machine, so the path of its folder has to stay whole.
    redactor.keepUsers(of: ProjectLabels(containers).folder + "/")
    reading.learn(into: &redactor)
    assessment = report.assessment
    shown = redacts ? report.redacted(by: &redactor).assessment : assessment
    problems = reading.outcome.problems
    self.redacts = redacts
    for (file, bytes) in reading.intake.projectTexts where !file.isSecret {
      projectFiles[file.name] = bytes
    }
  }
}

extension BundleReading {
  /// Adds to the remedies of a running stack the obstacles that its engine and compose show.
  package mutating func reviewRemedies(_ environment: [String: String], isStrict: Bool) {
    let remedies = outcome.report.assessment.remedies
    guard remedies.contains(where: { !$0.operations.isEmpty }),
      let site = try? ProjectSite(outcome.containers, environment)
    else { return }
    outcome.report.assessment.remedies = RepairReview(site, isStrict: isStrict).reviewed(remedies)
  }
}

extension Remedy.Obstacle.Kind {
  /// The option of `fix` that accepts it.
  package var option: String {
    self == .otherChanges ? "--with-other-changes" : "--discard-unsaved"
  }

  /// What the user has to decide.
  package var decision: String {
    self == .otherChanges
      ? "Take those changes back, or decide to deploy them too"
      : "Save that data (docker cp), or decide that it may be lost"
  }
}
