import ComposeFile
import FileMismatches
import Findings
import StackModel

/// The mistakes of Dockerfiles for which a build or a start must fail. Style is not checked.
extension StackChecks {
  var builds: [Finding] {
    stack.services.filter { service in service.build != nil }.flatMap { service in
      let proven = ProvenMismatches(of: service.name, in: stack)
      return [
        finding(CheckRule("compose/build-must-fail"), proven.ofBuild, service),
        finding(CheckRule("compose/start-command-malformed"), proven.ofStart, service),
      ].compactMap(\.self)
    }
  }

  private func finding(_ rule: CheckRule, _ mismatch: FileMismatch?, _ service: ComposeService)
    -> Finding?
  {
    guard let mismatch, let place = mismatch.place else { return nil }
    // A file that is merely absent may be one that another tool makes before each build.
    return rule.finding(
      mismatch.isCertain ? .error : .warning, service, mismatch.sentence,
      correction: mismatch.correction.map { correction in correction.action + "." },
      at: [Evidence(source: place.file, line: place.line, text: place.text)],
      values: ["marked": [place.marked]])
  }
}
