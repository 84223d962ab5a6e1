import Basics
import Diagnosis
import Findings
import Intake
import Places
package import ReportModel

extension BundleReading {
  /// Decides whether a doubtful project is that of the logs, and marks the best place in its sources.
  mutating func searchProject() {
    let report = outcome.report
    let isInDoubt = intake.project?.isInDoubt == true
    project = isInDoubt ? nil : intake.project
    let hasDecisiveLine = report.assessment.isBroken || !report.decisive.isEmpty
    guard isInDoubt ? report.hasErrors : hasProjectFiles && hasDecisiveLine
    else { return }
    let search = ErrorSearch(self, in: intake.project)
    defer { searchedProject = search.listedProject }
    if isInDoubt, let name = intake.project?.folder.lastPathPart {
      guard search.showsProject else {
        unusedProjectNote = intake.project?.contradiction.map { reason in
          "The files of the project in the folder \(name)/ were not used: \(reason)."
        }
        outcome.report.notes += [unusedProjectNote].compactMap(\.self)
        return
      }
      project = intake.project
      outcome.report.notes.append(
        "Used the source code in the folder \(name)/ too (disable with --no-project).")
    }
    if let error = search.errors.first, error.failedStep != nil {
      return addPlaces(ofFailedStep: error, search)
    }
    for error in search.errors.distinct(by: \.service) where error.failedStep == nil {
      let hasFrame = report.code.contains { code in code.service == error.service }
      if hasFrame || search.scope(of: error)?.isEmpty != true { addPlace(of: error, search) }
    }
  }

  /// Adds the source line to the instruction, unless a rule has an edit.
  private mutating func addPlaces(ofFailedStep error: BriefedError, _ search: ErrorSearch) {
    let assessment = outcome.report.assessment
    guard let cause = assessment.causes.first, assessment.remedies.first?.patch == nil else {
      return
    }
    let leads = search.leads(of: error)
    // Two packages conflict with each other, whereas a compiler's first error stands alone.
    let places = search.places(of: leads.bestPlaces, leads).prefix(leads.positions.isEmpty ? 2 : 1)
    let shown = cause.places.map(\.file)
    outcome.report.assessment.causes[0].places += places.filter { place in
      !shown.contains(place.file)
    }
  }

  private mutating func addPlace(of error: BriefedError, _ search: ErrorSearch) {
    let report = outcome.report
    let isExplained = report.assessment.causes.contains { cause in
      (cause.incident ?? error.service) == error.service
        && (!cause.places.isEmpty || report.assessment.remedy(of: cause)?.edits.isEmpty == false)
    }
    guard !isExplained,
      let index = report.decisive.firstIndex(where: { line in line.service == error.service })
    else { return }
    let leads = search.leads(of: error)
    outcome.report.code = report.code.compactMap { frame in search.located(frame, leads) }
    for (position, entry) in report.errors.entries.enumerated() {
      outcome.report.errors.entries[position].code = entry.code.flatMap { frame in
        search.located(frame, leads)
      }
    }
    guard report.decisive[index].places.isEmpty else { return }
    let code = outcome.report.code.first { code in code.service == error.service && code.file != nil
    }
    let best = code == nil ? leads.bestPlaces : leads.placesBesideFrame(in: search.project.sources)
    outcome.report.decisive[index].places = Array(search.places(of: best, leads).prefix(1))
    if search.project.sources.isPartial, code == nil,
      !report.notes.contains(BriefedProject.partialSearchNote)
    {
      outcome.report.notes.append(BriefedProject.partialSearchNote)
    }
  }
}

extension TriageReport {
  /// Whether something is broken, or an error is listed under another verdict.
  package var hasErrors: Bool {
    assessment.isBroken
      || errors.entries.contains { entry in !entry.isWarning && entry.status != .startup }
  }

  /// Whether the report shows any error or warning, also one that is past or only from a start.
  package var listsErrors: Bool {
    hasErrors || !errors.entries.isEmpty || !decisive.isEmpty || !assessment.incidents.isEmpty
      || !assessment.recovered.isEmpty
  }
}

extension ErrorLeads {
  fileprivate var bestPlaces: [Lead] {
    positions.prefix(1) + byWords.filter { lead in lead.kind == .dependency }
      + [handler].compactMap(\.self)
  }

  /// An inner frame, or the caller that has handed the error's word to a helper.
  fileprivate func placesBesideFrame(in sources: ProjectSources) -> [Lead] {
    func code(_ lead: Lead) -> String { sources.line(lead.line ?? 0, of: lead.file) ?? "" }
    let own = positions.first.map(code) ?? ""
    let callers = positions.dropFirst().prefix(2).compactMap { frame -> Lead? in
      let literals = code(frame).split(
        omittingEmptySubsequences: false, whereSeparator: "'\"".contains)
      let passed = stride(from: 1, to: literals.count - 1, by: 2).map { index in
        String(literals[index])
      }
      let word = passed.first { text in
        text.count > 3 && !own.contains(text) && error.message?.contains(text) == true
      }
      return word.map(frame.marking)
    }
    // The frame of a template lies within that of the code.
    let inner = positions.prefix(1).filter { lead in
      lead.kind == .movedPosition || !SourcePolicy.isCode(lead.file)
    }
    return inner + callers
  }
}

extension ErrorSearch {
  /// Gives a frame its file if the project was recognised only by the report's errors.
  ///
  /// Returns nil for a frame that only starts a framework.
  fileprivate func located(_ code: CodeLocation, _ leads: ErrorLeads) -> CodeLocation? {
    let frame = StackFrame(path: code.path, line: code.line)
    guard code.file == nil, code.service == leads.error.service,
      let lead = project.sources.source(of: frame, in: leads.lines), lead.line == code.line,
      leads.named.contains(lead)
    else { return code }
    guard lead.kind != .launcher else { return nil }
    let place = place(of: lead)
    var result = code
    result.file = place?.file
    result.isEditedSince = place != nil && mayHaveMoved(lead, leads)
    if !result.isEditedSince { result.text = code.text ?? place?.text.trimmingBlanks }
    return result
  }

  /// Whether only its number leads to a line, in a file that was saved after the error.
  private func mayHaveMoved(_ lead: Lead, _ leads: ErrorLeads) -> Bool {
    guard lead.kind == .position, project.wasSaved(lead.file, after: leads.error.quote),
      let text = project.sources.line(lead.line ?? 0, of: lead.file)?.trimmingBlanks
    else { return false }
    return text.isEmpty || !leads.lines.contains { line in line.hasSuffix(text) }
  }

  fileprivate func places(of chosen: [Lead], _ leads: ErrorLeads) -> [Place] {
    chosen.compactMap { lead in
      var found = place(of: lead)
      if mayHaveMoved(lead, leads) {
        found?.note = "the error names this line number, but the file was saved later"
      }
      return found
    }
  }

  /// Nil for a line of the settings, which have their own search, and for one that holds a secret.
  private func place(of lead: Lead) -> Place? {
    let isSetting = project.policy.settings.contains(lead.file) && !SourcePolicy.isCode(lead.file)
    guard !isSetting, !project.policy.isEnvironment(lead.file),
      let number = lead.line,
      let line = quoting.lines([number], of: lead.file).first,
      line.secrets == nil,
      !quoting.environmentSecrets.contains(where: line.text.containsBytes)
    else { return nil }
    let note =
      switch lead.kind {
      case .movedPosition: "the trace quotes this line"
      case .route: "the failing route is declared here"
      case .dependency: "the error names this dependency"
      default: "the error names this line"
      }
    let marked = lead.word.isEmpty ? line.text.trimmingBlanks : lead.word
    return Place(
      file: project.isLocal ? project.title(of: lead.file) : lead.file, line: number,
      text: line.text, marked: marked, note: note, isWrong: false)
  }
}
