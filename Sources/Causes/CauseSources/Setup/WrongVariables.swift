import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Health
import StackModel

/// Names every variable that an error misses or rejects, with the line that sets it.
struct WrongVariables: CauseSource {
  let stack: ObservedStack

  private static let maxNamed: Int = 12

  func candidates(for error: IncidentError) -> [Candidate] {
    // A misspelt name has an edit, and so may the one missing variable that a cause file names.
    guard let line = error.line, line.places.first?.replacement == nil,
      case let variables = stack.faultyVariables(in: line),
      !variables.isEmpty,
      variables.count > 1 || variables[0].state != .missing
        || error.failureClass != .settingMissing,
      !variables.contains(where: { variable in isEdited(variable, in: line.service) })
    else { return [] }
    let isMissing = variables.allSatisfy { variable in variable.state == .missing }
    var candidate = Candidate(
      .variable, link: .named, isMissing ? "docker/env-missing" : FailureID.of(.settingInvalid),
      Self.title(of: variables), service: line.service,
      confidence: variables.allSatisfy { variable in variable.written != nil }
        ? .confirmed : .likely,
      failureClass: isMissing ? .settingMissing : .settingInvalid)
    candidate.cause.objects = variables.map(\.name)
    candidate.cause.places = variables.prefix(Self.maxNamed).compactMap(place)
    let reasons = variables.prefix(Self.maxNamed).compactMap { variable in
      variable.state == .empty
        ? "\(variable.name) is empty"
        : variable.reason.map { reason in "\(variable.name): \(reason)" }
    }
    if variables.contains(where: { variable in variable.state == .invalid }), !reasons.isEmpty {
      candidate.cause.facts = [reasons.joined(separator: "; ") + "."]
    }
    candidate.quote(line.evidence)
    var correction = FileCorrection(action(for: variables))
    correction.needsBuild = false
    correction.otherServices = stack.services(sharing: line)
    candidate.repair = .corrected(correction, service: line.service)
    return [candidate]
  }

  /// Whether the container has another value than the files, so that these are not what it rejects.
  private func isEdited(_ variable: FaultyVariable, in service: String) -> Bool {
    guard let written = variable.written, let container = stack.container(of: service) else {
      return false
    }
    return (container.variable(written.name) ?? "").isEmpty != written.value.isEmpty
  }

  private static func title(of variables: [FaultyVariable]) -> String {
    let states = Set(variables.map(\.state))
    let state =
      states.count == 1
      ? variables[0].state.rawValue : states.contains(.missing) ? "missing or invalid" : "invalid"
    let files = variables.map { variable in variable.definition?.file }.distinct()
    let file = files.count == 1 ? files[0].map { name in " in \(name)" } : nil
    return Phrase.list(variables.map(\.name), max: 4) + (file ?? "")
      + (variables.count == 1 ? " is " : " are ") + state
  }

  private func place(of variable: FaultyVariable) -> Place? {
    guard let origin = variable.definition ?? variable.written?.origin, origin.kind != .shell else {
      return nil
    }
    let text = stack.line(at: origin).text
    let name = variable.interpolated?.name ?? variable.name
    return Place(
      file: origin.file, line: origin.line, text: text, marked: text.contains(name) ? name : "",
      note: "", isWrong: true)
  }

  /// Names the variables by the file in which each is to be set.
  private func action(for variables: [FaultyVariable]) -> String {
    func location(of variable: FaultyVariable) -> String {
      let ofInterpolation = variable.interpolated.map { _ in
        stack.project?.environmentFiles.last ?? ".env"
      }
      return variable.definition?.file ?? ofInterpolation ?? "the service's environment or env file"
    }
    let parts = variables.map(location).distinct().map { file in
      let names = variables.filter { variable in location(of: variable) == file }.map { variable in
        variable.interpolated?.name ?? variable.name
      }
      return "\(Phrase.list(names, max: Self.maxNamed)) in \(file)"
    }
    let value = variables.count == 1 ? "a valid value" : "valid values"
    let isMissing = variables.allSatisfy { variable in variable.state == .missing }
    return "Set \(parts.joined(separator: ", and "))" + (isMissing ? "" : " to \(value)")
  }
}

extension FaultyVariable {
  /// The variable of Compose that gives the whole value, as in `${LIMIT:-}`.
  fileprivate var interpolated: VariableUse? {
    guard let written, written.variables.count == 1, written.written?.first == "$" else {
      return nil
    }
    return written.variables[0]
  }

  /// The line that has its value; nil if none does.
  fileprivate var definition: SettingOrigin? {
    var origin = written?.origin
    if let interpolated {
      guard case .set(let source) = interpolated.outcome else { return nil }
      origin = source
    }
    return origin?.kind == .shell ? nil : origin
  }
}
