import Basics
import Builds
import Diagnosis
import Docker
package import Findings
import Intake
import Remedies
import StackModel

/// Proposes the versions that a rebuild has installed as the cause of a failure that began with it.
struct UpdatedPackages: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard error.isFirst, let update = stack.update(of: error.root), let rebuild = update.rebuild,
      !rebuild.hasFailed, let facts = ChangeFacts(update, beside: error, in: stack)
    else { return [] }
    switch ChangeTable.row(for: facts).relation {
    case .unrelated: return []
    case .hint: return [note(on: update, rebuild)].compactMap(\.self)
    case .linked(let link):
      var candidate = candidate(update, rebuild, link: link, facts)
      candidate.cause.failureClass = error.failureClass
      return [candidate]
    }
  }

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    stack.activities.keys.sorted().filter { name in !roots.contains(name) }.compactMap(
      noteOnRefusals)
  }

  private func candidate(
    _ update: Update, _ rebuild: ImageHistory.Rebuild, link: Candidate.Link, _ facts: ChangeFacts
  ) -> Candidate {
    let suspects = update.suspects.all.isEmpty ? rebuild.updates : update.suspects.all
    let (name, when) = (update.service, stack.phrase(for: rebuild.time))
    let isConfirmed =
      update.suspects.all.count == 1
      && (facts.hasFailingWorkWorked || facts.hasCrashed && update.suspects.areNamed)
    var sentences: [String] = []
    let title: String
    if isConfirmed {
      title =
        "\(name) \(facts.state) since the rebuild \(when), which updated \(suspects[0].phrase)"
    } else if suspects.count == 1 {
      title = "The update of \(suspects[0].phrase) broke it"
      sentences = ["The rebuild \(when) installed that version."]
    } else {
      title = "One of \(suspects.count) updates in the rebuild \(when) broke it"
      sentences = [Self.sentence(listing: suspects)]
    }
    var candidate = Candidate(
      .rebuilt, title, link: link, service: name, confidence: isConfirmed ? .confirmed : .likely)
    candidate.cause.facts = sentences
    candidate.cause.last = stack.lastError(of: name)
    candidate.cause.objects = suspects.map(\.name)
    let departure = stack.difference.departure.flatMap { $0.service == name ? $0.line : nil }
    candidate.quote(stack.decisive[name]?.evidence ?? departure)
    candidate.repair = .corrected(pin(suspects, of: name), service: name)
    return candidate
  }

  private static func sentence(listing suspects: [PackageUpdate]) -> String {
    "The error does not show which: \(ImageHistory.Rebuild.list(suspects))."
  }

  /// Names the update in the cause of a failed build, and pins the former versions.
  func explain(_ candidate: inout Candidate, ofBuildOf service: String) {
    guard let update = stack.update(of: service), let rebuild = update.rebuild, rebuild.hasFailed,
      case .linked = ChangeTable.row(
        for: ChangeFacts(ofBuild: update, failureClass: candidate.cause.failureClass)
      ).relation
    else { return }
    let suspects = update.suspects.all
    let what =
      suspects.count == 1 ? "the update of \(suspects[0].phrase)" : "\(suspects.count) updates"
    candidate.cause.title = "\(service) cannot be built since \(what)"
    candidate.cause.facts = suspects.count == 1 ? [] : [Self.sentence(listing: suspects)]
    var correction = pin(suspects, of: service)
    correction.breaksBuild = true
    candidate.repair = .corrected(correction, service: service)
    candidate.rule = nil
    candidate.hasGeneralAdvice = false
  }

  private func pin(_ updates: [PackageUpdate], of service: String) -> FileCorrection {
    let manifests = (stack.workspace?.services[service]?.manifests ?? []).filter(\.isBuilt)
      .sorted { one, other in one.path.count < other.path.count }
    var pins = PackagePins(
      build: stack.model.build(of: service),
      manifests: manifests.map { manifest in (manifest.path, manifest.ecosystem?.name ?? "") },
      readFile: stack.evidence.readFile)
    pins.mayHoldData = stack.mayHoldData(service)
    pins.hasDataMount = stack.hasDataMount(service)
    return pins.correction(keeping: updates)
  }

  // MARK: Notes

  /// An update that is not blamed is still worth knowing, unless an edit explains the error better.
  private func note(on update: Update, _ rebuild: ImageHistory.Rebuild) -> Candidate? {
    let lead = "The rebuild of \(update.service) \(stack.phrase(for: rebuild.time))"
    guard let edited = rebuild.editedFiles.first else {
      let list = ImageHistory.Rebuild.list(rebuild.updates)
      let text = "\(lead) updated \(list). The error names none of them."
      return Candidate(risk: .rebuilt, of: update.service, text)
    }
    guard !update.suspects.all.isEmpty else { return nil }
    let list = ImageHistory.Rebuild.list(update.suspects.all)
    let text = "Check your edit of \(edited) first. \(lead) also updated \(list)."
    return Candidate(risk: .rebuilt, of: update.service, text)
  }

  /// Without a good state, nothing shows that a route which is always refused has ever worked.
  private func noteOnRefusals(of service: String) -> Candidate? {
    guard let rebuild = stack.workspace?.services[service]?.rebuild, !rebuild.hasFailed,
      rebuild.editedFiles.isEmpty, stack.difference.provenServices?.contains(service) != true,
      let route = stack.activities[service]?.routes.first(where: \.isAlwaysRefused),
      let refusals = route.responses.first
    else { return nil }
    let text = """
      All \(refusals.count) requests to \(route.text) got \(refusals.status) since the rebuild of \
      \(service) \(stack.phrase(for: rebuild.time)). If they worked before, check what it updated: \
      \(ImageHistory.Rebuild.list(rebuild.updates)).
      """
    return Candidate(risk: .rebuilt, of: service, text)
  }
}

extension Activity.Route {
  /// Fewer refusals may be one client's mistake.
  private static let minRefusals: Int = 5

  /// Whether the application knows it, and has refused each of its requests in the same way.
  package var isAlwaysRefused: Bool {
    guard responses.count == 1, let only = responses.first else { return false }
    return only.count >= Self.minRefusals && [400, 401, 403, 422].contains(only.status)
  }
}
