import Basics
import Diagnosis
package import Findings
import Intake
import Redaction
package import ReportModel
import Viewing

/// Redacts all output of one run, with consistent pseudonyms.
package struct OutputRedaction {
  private let isOn: Bool
  private let mapFile: String?
  private var redactor: Redactor

  package init(isOn: Bool = true, hidesAddresses: Bool = false, mapFile: String? = nil) {
    self.isOn = isOn
    self.mapFile = mapFile
    redactor = Redactor(hidesAddresses: hidesAddresses)
  }

  /// Leaves the user names in home folders readable, for output that stays on the user's screen.
  package mutating func keepHomeFolders() { redactor.hidesUsers = false }

  /// Learns the secrets and the names to keep; call it once per bundle, before redacting.
  package mutating func learn(from reading: BundleReading) {
    redactor.keep(reading.outcome.report.meaningfulNames)
    reading.learnForReport(into: &redactor)
  }

  package mutating func redacted(_ report: TriageReport) -> TriageReport {
    guard isOn else {
      var report = report
      report.isRedacted = false
      for index in report.assessment.remedies.indices {
        report.diffNotes += report.assessment.remedies[index].cutPatch(around: Placeholder.occurs)
      }
      return report.answered()
    }
    return report.redacted(by: &redactor)
  }

  package mutating func redacted(_ unredacted: UnredactedBriefing) -> Briefing {
    isOn ? unredacted.redacted(by: &redactor) : unredacted.briefing
  }

  /// The outages of a report with the log lines around them.
  package mutating func addingLines(to outages: [OutageLines], from reading: BundleReading)
    -> [OutageLines]
  {
    outages.addingLines(
      from: LogView(reading.rereadableIntake).records(of: { _ in true }), rules: reading.index
    ) {
      isOn ? redactor.redact($0) : $0
    }
  }

  /// The report of a compared bundle and the values of its settings, hidden by their names.
  package mutating func redacted(_ run: ComparedRun) -> ComparedRun {
    var run = run
    run.report = redacted(run.report)
    run.hasOwnNumbering = redactor.pseudonyms.hasSeenPlaceholders
    guard isOn else { return run }
    for (name, text) in run.files.sorted(by: <) {
      run.files[name] = String(
        decoding: redactor.redact(file: name, Array(text.utf8)), as: UTF8.self)
    }
    run.name = redactor.redact(run.name)
    run.composeSettings = run.composeSettings?.map { hidden($0) }
    run.runningSettings = run.runningSettings?.map { hidden($0) }
    return run
  }

  private mutating func hidden(_ setting: ComparedRun.Setting) -> ComparedRun.Setting {
    var setting = setting
    let name = setting.path.split(separator: ".").last.map(String.init) ?? setting.path
    // The setting's name lets the redactor recognise the value.
    let text = redactor.redact("\(name): \(setting.value)")
    setting.value =
      text.hasPrefix("\(name): ")
      ? String(text.dropFirst(name.count + 2)) : redactor.redact(setting.value)
    return setting
  }

  package mutating func redacted(lines: [String]) -> [String] {
    isOn ? lines.map { redactor.redact($0) } : lines
  }

  /// The warnings for a user who turned redaction off.
  package var warnings: [String] {
    isOn ? [] : ["--no-redact: the report may contain passwords and keys from the logs"]
  }

  /// Writes the map of pseudonyms to originals, if requested; returns the error message.
  package func writeMap() -> String? {
    guard let mapFile else { return nil }
    guard isOn else {
      return "--redaction-map: nothing is hidden with --no-redact, so no map is written"
    }
    do {
      try RedactionMap.write(redactor.pseudonyms.originals, to: mapFile)
      return nil
    } catch {
      return "--redaction-map \(mapFile): \(error.reason)"
    }
  }
}
