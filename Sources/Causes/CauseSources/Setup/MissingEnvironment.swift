import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Remedies
import StackModel

/// Proposes an env file that is missing or incomplete, where it would give a failing service what it misses.
struct MissingEnvironment: CauseSource {
  let stack: ObservedStack

  /// A server says this only when it has no data.
  private static let uninitialised = ["postgres/password-not-set", "mariadb/password-not-set"]

  func candidates(for error: IncidentError) -> [Candidate] {
    guard stack.workspace?.setup != nil, let line = error.line,
      let service = stack.model.service(named: line.service)
    else { return [] }
    return [candidate(for: service, line, error) ?? openedFile(of: service, line)].compactMap(
      \.self)
  }

  /// The files for a project that Compose refuses without them; nil if they would change nothing.
  var correction: FileCorrection? { draft().flatMap(correction) }

  /// The same before a first start that would leave a server without its password.
  var correctionBeforeStart: FileCorrection? {
    let isUnset = !stack.findings.all("compose/database-password-unset").isEmpty
    return isUnset ? correction : nil
  }

  private func candidate(for service: ComposeService, _ line: DecisiveLine, _ error: IncidentError)
    -> Candidate?
  {
    let faulty = stack.faultyVariables(in: line)
    let missed = missedVariables(of: service, in: line, error, besides: faulty.map(\.name))
    let sources = missed.flatMap { name in service[environment: name]?.variables.map(\.name) ?? [] }
    guard !missed.isEmpty, let draft = draft(named: missed + sources),
      let after = draft.draftedStack.service(named: service.name),
      case let filled = missed.filter({ name in after[environment: name]?.value.isEmpty == false }),
      !filled.isEmpty, var correction = correction(of: draft)
    else { return nil }
    let remaining = faulty.map(\.name).filter { name in !filled.contains(name) }
    if !remaining.isEmpty, correction.remainingTask == nil {
      correction.remainingTask = "Also set \(Phrase.list(remaining, max: 12)) as the error asks"
    }
    let names = Phrase.list(filled, max: 3) + (filled.count == 1 ? " is" : " are")
    let paths = correction.files.keys.sorted()
    let state =
      paths.contains { path in stack.evidence.readFile(path) == nil } ? "missing" : "incomplete"
    var candidate = Candidate(
      .setup, link: .named, "docker/env-missing",
      "\(names) not set, since \(paths.listed(max: 2)) is \(state)",
      service: service.name, failureClass: .settingMissing)
    candidate.quote(line.evidence)
    candidate.repair = .corrected(correction, service: service.name)
    return candidate
  }

  /// The `.env` that a program opens itself, in the project folder that it mounts.
  private func openedFile(of service: ComposeService, _ line: DecisiveLine) -> Candidate? {
    guard line.failureClass == .fileMissing, let path = stack.model.project.environmentFiles.last,
      stack.evidence.readFile(path) == nil,
      let mount = service.volumes.first(where: { mount in mount.projectSource == "" })
    else { return nil }
    let words = line.evidence.text.split { character in " '\":,".contains(character) }.map(
      String.init)
    guard [path, "./" + path, "\(mount.target)/\(path)"].contains(where: words.contains),
      let correction = draft(opened: path).flatMap(correction)
    else { return nil }
    var candidate = Candidate(
      .setup, link: .named, "docker/env-missing",
      "\(path) is missing, and \(service.name) reads it",
      service: service.name, failureClass: .settingMissing)
    candidate.quote(line.evidence)
    candidate.repair = .corrected(correction, service: service.name)
    return candidate
  }

  /// The names in the error, or a server's passwords, for which the service has no value.
  private func missedVariables(
    of service: ComposeService, in line: DecisiveLine, _ error: IncidentError,
    besides known: [String]
  ) -> [String] {
    var names: [String] = []
    if isUninitialised(service.name) {
      names = service.product?.passwordVariables ?? []
    } else if error.failureClass == .settingMissing || line.evidence.text.contains("KeyError") {
      let words = line.evidence.text.split { character in !character.isAlphanumeric(or: "_") }.map(
        String.init)
      names =
        words.filter { word in word == word.uppercased() }
        + error.objects.map { name in name.uppercased() }
    }
    return (known + names).distinct().filter { name in
      service[environment: name]?.value.isEmpty != false
    }
  }

  private func isUninitialised(_ service: String) -> Bool {
    if let state = stack.container(of: service)?.state, state.isRunning, !state.isRestarting {
      return false
    }
    return Self.uninitialised.contains { id in
      stack.findings.finding(id, about: .service(service)) != nil
    }
  }

  private func draft(named: [String] = [], opened: String? = nil) -> EnvironmentDraft? {
    guard var facts = stack.workspace?.setup, !hasUnwrittenValues else { return nil }
    let empty = stack.model.services.map(\.name).filter(isUninitialised)
    if !empty.isEmpty { facts.servicesWithoutData = (facts.servicesWithoutData ?? []) + empty }
    return EnvironmentDraft(
      for: stack.model, facts, named: named, opened: opened, hadValue: hadValue)
  }

  /// Whether a container still has a variable, or an application has worked before and may have had it.
  private func hadValue(_ name: String) -> Bool {
    stack.model.services.contains { service in
      let hasWorked = stack.difference.comparedServices.contains(service.name)
      return hasWorked && stack.failing.contains(service.name)
        || stack.container(of: service.name)?.variable(name)?.isEmpty == false
    }
  }

  /// Whether a container has values that no file has any more, which a new file would replace.
  private var hasUnwrittenValues: Bool {
    stack.model.services.contains { service in
      guard let container = stack.container(of: service.name) else { return false }
      return service.environmentFiles.contains { file in file.isRequired && !file.exists }
        || service.unsetPassThroughs.contains { name in
          container.variable(name.value)?.isEmpty == false
        }
        || service.environment.contains { variable in
          variable.variables.contains(where: \.lacksValue)
            && container.variable(variable.name) ?? variable.value != variable.value
        }
    }
  }

  private func correction(of draft: EnvironmentDraft) -> FileCorrection? {
    stack.workspace?.setup.flatMap { facts in FileCorrection(draft, facts, in: stack.model) }
  }
}
