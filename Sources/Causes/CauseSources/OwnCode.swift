import ComposeFile
package import Diagnosis
import Failures
package import Findings
import Health
import Intake
import Interpretation
import Places
import Remedies
import StackModel

/// Leads from the stack trace of a failing service to the project's source file.
package struct OwnCode: CauseSource {
  let stack: ObservedStack

  package init(stack: ObservedStack) { self.stack = stack }

  private static let causeID: String = "app/unhandled-error"

  package func candidates(for error: IncidentError) -> [Candidate] {
    // Where several clients fail on one server, the code of the first is not at fault.
    guard !stack.incidents.contains(where: { $0.root == error.root && $0.server != nil }),
      let trace = error.line.flatMap(stack.trace)
    else { return [] }
    return [candidate(trace, in: error)].compactMap(\.self)
  }

  /// The place in the project where an error was raised; nil without a frame of its own code.
  package func location(of error: LoggedError, in service: String) -> CodeLocation? {
    StackTrace(error).flatMap { trace in blamed(location(of: trace, in: service)) }
  }

  /// The innermost frame that lies in a project file, or else the innermost one.
  fileprivate func location(of trace: StackTrace, in service: String) -> CodeLocation {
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
    let built = source.file.role == .built ? known?.imageTime : nil
    let isNewer = (built ?? stack.lastError(of: service)).map { source.file.saved > $0 } ?? false
    // Beside a saved log, a checkout may have given all files a new time.
    let isSame =
      stack.container(of: service) == nil && frame.text != nil && frame.text == source.text
    code.isEditedSince = isNewer && !isSame
    if !code.isEditedSince { code.text = frame.text ?? source.text }
    return code
  }

  /// Nil for the line that starts a framework, through which every error of a start passes.
  fileprivate func blamed(_ code: CodeLocation) -> CodeLocation? {
    let source = stack.workspace?.services[code.service]?.sources.first { source in
      source.path == code.path && source.line == code.line
    }
    let isOwnMistake = ["NameError", "SyntaxError", "IndentationError"].contains(
      where: code.error.hasPrefix)
    return Lead.isLauncher(code.text ?? source?.text ?? "") && !isOwnMistake ? nil : code
  }

  /// Replaces the advice for somebody else's program, unless the code is known to be that.
  private func candidate(_ trace: StackTrace, in error: IncidentError) -> Candidate? {
    let service = error.service
    let code = location(of: trace, in: service)
    let written = stack.project?[service: service]
    let isOwn = code.file != nil || written?.build != nil
    let hasCrashed = stack.findings.finding("container/crashes", about: .service(service)) != nil
    guard hasCrashed || error.failureClass == .programBug || isOwn && trace.isMistakeInCode,
      isOwn || written == nil && stack.known[service]?.product == nil
    else { return nil }
    let cause = FoundCause(
      observed: Self.causeID, code.error, service: service, failureClass: .programBug)
    var candidate = Candidate(.ownCode, link: .restatement, cause)
    candidate.hasGeneralAdvice = !code.isEditedSince
    let isMounted = written?.projectFile(mountedAt: code.path) != nil
    // An error such as a refused connection is raised in code that may be right.
    let isMistake =
      trace.isMistakeInCode
      || stack.findings.finding(FailureID.of(.programBug), about: .service(service)) != nil
    if isOwn {
      candidate.advise(
        stack.advice.correctOwnCode(
          of: service, at: isMistake ? blamed(code)?.location : nil, isEdited: code.isEditedSince,
          isBuilt: !isMounted && written?.build != nil))
    } else if isMistake {
      candidate.advise(stack.advice.correctOrReport(code.location))
    }
    return candidate
  }
}

extension ObservedStack {
  /// The place in source code where the error of a line was raised.
  package func code(of line: DecisiveLine) -> CodeLocation? {
    let code = OwnCode(stack: self)
    return trace(of: line).flatMap { trace in
      code.blamed(code.location(of: trace, in: line.service))
    }
  }
}
