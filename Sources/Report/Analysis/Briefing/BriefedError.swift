import Basics
import CauseSources
import Diagnosis
import FileMismatches
import Findings
import Intake
import ReportModel

/// An error of a report, with its lines in the log.
struct BriefedError {
  let service: String
  /// Nil for a service that has logged no error.
  let quote: Evidence?
  private let group: ErrorList.Entry?
  private let build: FailedBuild?
  /// The further lines that the report quotes with it.
  private(set) var related: [String] = []

  /// Stands in where a report has no service.
  static var unknown: BriefedError { BriefedError(service: "", quote: nil, group: nil, build: nil) }

  private static let maxCount = 5

  /// The errors of the present faults, and then the other listed ones; else the services themselves.
  static func all(in report: TriageReport, build: FailedBuild?, builtService: String?)
    -> [BriefedError]
  {
    let assessment = report.assessment
    func error(_ service: String, _ quote: Evidence?) -> BriefedError {
      let own = report.errors.entries.filter { entry in entry.service == service }
      let group =
        own.first { entry in entry.sample.location == quote?.location }
        ?? quote.flatMap(own.group(of:))
      return BriefedError(service: service, quote: quote, group: group, build: nil)
    }
    let failedBuilds = [build].compactMap(\.self).map { build in
      BriefedError(service: builtService ?? "", quote: build.error, group: nil, build: build)
    }
    if build != nil, assessment.causes.first?.id == ComposeState.buildFailed.rawValue {
      return failedBuilds
    }
    let ofCauses = assessment.causes.prefix(1).compactMap { cause in cause.incident ?? cause.service
    }
    let failing = (ofCauses + assessment.incidents.map(\.root) + report.decisive.map(\.service))
      .distinct()
    let present = failing.map { service in
      let decisive = report.decisive.first { line in line.service == service }
      let current = report.errors.entries.first { entry in
        entry.service == service && entry.status == .current
      }
      var found = error(service, decisive?.evidence ?? current?.sample)
      found.related = decisive?.also.map(\.text) ?? []
      return found
    }
    let hasOtherErrors =
      !present.isEmpty || !assessment.recovered.isEmpty
      || !report.errors.entries.allSatisfy(\.isBackground)
    let listed = report.errors.entries.filter { entry in
      (present.isEmpty || !entry.isWarning) && !(entry.isBackground && hasOtherErrors)
        && !present.contains { error in error.group == entry }
    }
    let errors =
      (present.first?.quote == nil ? failedBuilds + present : present + failedBuilds)
      + listed.distinct(by: \.error.text).prefix(maxCount).map { entry in
        error(entry.service, entry.sample)
      }
    let silent = assessment.services.prefix(maxCount).map { service in error(service.name, nil) }
    return errors.isEmpty ? silent : Array(errors.prefix(maxCount))
  }

  /// The instruction of the Dockerfile that has failed.
  var failedStep: String? { build?.instruction }

  func passage(by reader: PassageReader) -> LogPassage? {
    if let build { return LogPassage(step: build.lines, error: quote) }
    guard let quote, quote.line != nil else { return reader.end(of: service) }
    return reader.passage(around: quote) ?? LogPassage(records: [quote.text], own: 0, quoting: "")
  }

  /// Its message without the logger's header.
  var message: String? { group?.error.text ?? quote?.text }

  var route: String? { group?.work.first { work in work.contains("/") } }
}
