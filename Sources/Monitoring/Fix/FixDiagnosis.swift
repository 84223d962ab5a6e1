package import Analysis
package import Diagnosis
package import Docker
package import Redaction
import Remedies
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

  /// Takes remedies out of the automatic ones that would recreate a container with data in it.
  package mutating func withholdDataLosingRemedies(_ site: ProjectSite) {
    for (index, remedy) in assessment.remedies.enumerated() {
      let recreated = remedy.steps.flatMap(\.operation.calls)
        .filter { $0.first == "up" && !$0.contains("--no-recreate") }.joined()
      let reasons = containers.filter { recreated.contains($0.service) }
        .compactMap(site.unsavedData)
      guard let reason = reasons.first else { continue }
      let warning = redactor.redact("\(reason). A new container would not have it.")
      assessment.remedies[index].isAutomatic = false
      shown.remedies[index].isAutomatic = false
      shown.remedies[index].danger = [warning, shown.remedies[index].danger].compactMap { $0 }
        .joined(separator: " ")
    }
  }
}

extension FixDiagnosis {
  package init(_ reading: BundleReading, isRunning: Bool, redacts: Bool) {
    let report = reading.outcome.report
    let inspect = reading.intake.files(.inspect).first.flatMap {
      try? ContainerInspection.list(json: $0.contents(limit: 32 << 20).bytes)
    }
    containers = isRunning ? inspect ?? [] : []
    let checks = reading.intake.files(.checks).first.flatMap {
      try? ChecksFile(json: $0.contents(limit: 32 << 20).bytes)
    }
    redactor = Redactor()
    redactor.keep(report.meaningfulNames)
    // The script is run on this machine, so the path of its folder has to stay whole.
    redactor.keepUsers(of: ProjectLabels(containers).folder + "/")
    reading.learn(into: &redactor)
    assessment = report.assessment
    shown = redacts ? report.redacted(by: &redactor).assessment : assessment
    problems = reading.outcome.problems
    self.checks = checks?.containers ?? []
  }
}
