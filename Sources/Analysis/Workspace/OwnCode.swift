import Basics
package import ComposeFile
import Diagnosis
import Failures
import Findings
import Remedies
import ReportModel

/// Leads from the stack trace of a failing service to the project's source file.
struct OwnCode {
  let stack: ObservedStack

  static let causeID: String = "app/unhandled-error"

  /// Adds the places of errors to a report, and words the causes that lie in the user's code.
  func revise(_ report: inout TriageReport) {
    for line in report.decisive {
      guard let trace = stack.trace(of: line) else { continue }
      let code = location(of: trace, in: line.service)
      report.code.append(code)
      guard report.assessment.incidents.contains(where: { $0.root == line.service }) else {
        continue
      }
      explain(code, trace, line, in: &report.assessment)
    }
    // The note on a single error of a working service ends with the place in the container.
    for (index, service) in report.assessment.services.enumerated() {
      for trace in (stack.traces[service.name] ?? []).map(\.trace) {
        let place = "(\(trace.place))"
        guard let note = service.notes.firstIndex(where: { $0.contains(place) }) else { continue }
        let code = location(of: trace, in: service.name)
        report.assessment.services[index].notes[note].replace(place, with: "(\(code.location))")
        if !report.code.contains(where: { $0.service == service.name }) { report.code.append(code) }
      }
    }
  }

  /// The innermost frame that lies in a project file, or else the innermost one.
  private func location(of trace: StackTrace, in service: String) -> CodeLocation {
    let known = stack.workspace?.services[service]
    func source(_ frame: StackFrame) -> Workspace.SourceLine? {
      known?.sources.first { $0.path == frame.path && $0.line == frame.line }
    }
    let frame = trace.frames.first { source($0) != nil } ?? trace.frames[0]
    var code = CodeLocation(
      service: service, error: trace.error, path: frame.path, line: frame.line)
    code.text = frame.text
    guard let source = source(frame) else {
      code.file = stack.project?[service: service]?.projectFile(mountedAt: frame.path)
      return code
    }
    code.file = source.file.path
    let read = source.file.role == .built ? known?.imageTime : stack.lastError(of: service)
    code.isEditedSince = read.map { source.file.saved > $0 } ?? false
    if !code.isEditedSince { code.text = frame.text ?? source.text }
    return code
  }

  /// Replaces the advice for somebody else's program, unless the code is known to be that.
  private func explain(
    _ code: CodeLocation, _ trace: StackTrace, _ line: DecisiveLine, in assessment: inout Assessment
  ) {
    let service = code.service
    let causes = assessment.acceptedCauses(of: service)
    let written = stack.project?[service: service]
    let isOwn = code.file != nil || written?.build != nil
    guard causes.allSatisfy({ [Self.causeID, "failure/program-bug"].contains($0.id) }) else {
      return
    }
    guard !causes.isEmpty || isOwn && trace.isMistakeInCode,
      isOwn || written == nil && stack.known[service]?.product == nil
    else {
      return assessment.summary.replace(
        "No known cause explains this evidence.", with: "", maxReplacements: 1)
    }
    var cause =
      causes.first
      ?? CauseScore(observed: Self.causeID, "", service: service, failureClass: .programBug)
    (cause.incident, cause.title, cause.explanation) = (service, code.error, "")
    let advice = CodeRemedy(stack: stack.known, service: service, cause: cause.id)
    let isMounted = written?.projectFile(mountedAt: code.path) != nil
    // An error such as a refused connection is raised in code that may be right.
    let isMistake = trace.isMistakeInCode || cause.id != Self.causeID
    let remedy =
      isOwn
      ? advice.remedy(
        at: isMistake ? code.location : nil, isEdited: code.isEditedSince,
        isBuilt: !isMounted && written?.build != nil)
      : isMistake ? advice.remedy(ofUnknownAuthorAt: code.location) : nil
    assessment.lead(with: cause, remedy) { _ in true }
  }
}

extension ComposeService {
  /// The project file that a bind mount puts at a path of the container.
  package func projectFile(mountedAt path: String) -> String? {
    guard let mount = mount(holding: path), mount.kind == .bind, let source = mount.source,
      !source.hasPrefix("/"), !source.hasPrefix("~")
    else { return nil }
    return ProjectPath.joined("", source + "/" + path.dropFirst(mount.target.count))
  }
}
