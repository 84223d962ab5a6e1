import Basics
import Docker
import Findings
import LogStream

extension StackEvidence {
  /// Notes the services whose containers the input describes, although it lacks their logs.
  ///
  /// A log that is empty was read, and a log of no known service may be that of any.
  package mutating func findUnreadLogs(
    _ intake: EvidenceIntake, _ pass: LogPass, _ missing: MissingAnswers
  ) {
    let containers = engine.inspections.values
    let names = StackFacts.serviceNames(containers, project)
    func service(ofLog path: String) -> String {
      let stem = LogChoice.stem(of: path.lastPathPart ?? path)
      return names[stem] ?? names[ContainerName.service(from: stem)] ?? stem
    }
    if let failed = missing.unreadLogs {
      unreadLogs = Set(failed.map(service(ofLog:)))
      return
    }
    let known = Set(containers.map(\.service))
    guard intake.files(.composeLog).isEmpty, pass.services.isSubset(of: known) else { return }
    unreadLogs = known.subtracting(pass.services)
      .subtracting(intake.files(.empty).map { file in service(ofLog: file.path) })
  }
}
