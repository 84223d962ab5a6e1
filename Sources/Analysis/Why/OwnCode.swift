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

  /// Words the causes that lie in the user's code.
  func explain(_ lines: [DecisiveLine], in diagnosis: inout StackDiagnosis) {
    for line in lines where diagnosis.incidents.contains(where: { $0.root == line.service }) {
      guard let trace = stack.trace(of: line) else { continue }
      explain(location(of: trace, in: line.service), trace, in: &diagnosis)
    }
  }

  /// The places of the decisive lines' errors, and of the single errors of working services.
  func locations(of lines: [DecisiveLine], _ services: [ServiceStatus]) -> [CodeLocation] {
    let decisive = lines.compactMap { line in
      stack.trace(of: line).map { location(of: $0, in: line.service) }
    }
    let noted = services.compactMap { service -> CodeLocation? in
      guard !decisive.contains(where: { $0.service == service.name }) else { return nil }
      let trace = traces(of: service).first { Self.note(on: $0, in: service) != nil }
      return trace.map { location(of: $0, in: service.name) }
    }
    return decisive + noted
  }

  /// A service as a report shows it: its notes name places in the project, not in the container.
  func withProjectPaths(_ service: ServiceStatus) -> ServiceStatus {
    var shown = service
    for trace in traces(of: service) {
      guard let note = Self.note(on: trace, in: shown) else { continue }
      let code = location(of: trace, in: service.name)
      shown.notes[note].replace("(\(trace.place))", with: "(\(code.location))")
    }
    return shown
  }

  private func traces(of service: ServiceStatus) -> [StackTrace] {
    (stack.traces[service.name] ?? []).map(\.trace)
  }

  /// The position of the note on a single error, which ends with the place in the container.
  private static func note(on trace: StackTrace, in service: ServiceStatus) -> Int? {
    service.notes.firstIndex { $0.contains("(\(trace.place))") }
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
    _ code: CodeLocation, _ trace: StackTrace, in diagnosis: inout StackDiagnosis
  ) {
    let service = code.service
    let causes = diagnosis.acceptedCauses(of: service)
    let written = stack.project?[service: service]
    let isOwn = code.file != nil || written?.build != nil
    guard causes.allSatisfy({ [Self.causeID, "failure/program-bug"].contains($0.id) }) else {
      return
    }
    guard !causes.isEmpty || isOwn && trace.isMistakeInCode,
      isOwn || written == nil && stack.known[service]?.product == nil
    else {
      diagnosis.isErrorLocated = true
      return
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
    diagnosis.lead(with: cause, remedy.map(Repair.stated)) { _ in true }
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
