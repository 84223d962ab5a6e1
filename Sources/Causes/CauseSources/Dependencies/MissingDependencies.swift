import Basics
import ComposeFile
import Diagnosis
import Findings
import Intake
import Remedies
import StackModel

/// Compares a failed import with the project's modules, its manifests, its build and its mounts.
struct MissingDependencies: CauseSource {
  let stack: ObservedStack

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    incidents.compactMap { incident in
      guard let line = stack.decisive[incident.root], let failed = FailedImport(line.evidence.text),
        incident.classes.contains(.moduleMissing) || stack.failing.contains(incident.root),
        failed.member == nil || !stack.isOfPublishedImage(line)
      else { return nil }
      let folders = failed.isOfNode ? ["/node_modules"] : ["venv", "/site-packages"]
      let mount = stack.project?[service: line.service]?.volumes.first { mount in
        folders.contains(where: mount.target.hasSuffix)
      }
      guard let fault = fault(of: failed, line, isInMount: mount != nil) else { return nil }
      let advice = DependencyAdvice(
        fault, module: failed.module, mount: mount.map { ($0.target, $0.source) }, of: line.service,
        in: stack.known)
      var candidate = Candidate(
        .dependency, link: .named, fault.causeID, advice.title, service: line.service,
        confidence: .likely, failureClass: .moduleMissing)
      candidate.cause.objects = [failed.module]
      candidate.quote(line.evidence)
      candidate.advise(advice.remedy)
      return candidate
    }
  }

  /// Nil where the files decide nothing, or a cause file knows the fault.
  private func fault(of failed: FailedImport, _ line: DecisiveLine, isInMount: Bool)
    -> DependencyAdvice.Fault?
  {
    let known = stack.workspace?.services[line.service]
    let all = (known?.manifests ?? []).filter { $0.isOfNode == failed.isOfNode }
    let manifests = all.contains(where: \.isBuilt) ? all.filter(\.isBuilt) : all
    let listed = manifests.lazy.compactMap { manifest in
      manifest.entries.first { failed.isProvided(by: $0.name) }.map { (manifest, $0) }
    }.first
    guard let (manifest, entry) = listed, let service = stack.project?[service: line.service] else {
      if let member = failed.member {
        let isInstalled = failed.isOfNode || line.evidence.text.contains("-packages/")
        return isInstalled ? .otherVersion(lacking: member, place: nil, range: "") : nil
      }
      let own = known?.modules?.lazy.compactMap(failed.folder).first
      // A package of Node may import its own files from the top of its source folder.
      guard !["src", "app", "lib"].contains(failed.module) || own != nil else { return nil }
      return own.map { .ownModule(folder: $0) } ?? manifests.first.map { .notListed(in: $0.path) }
    }
    let place = "\(manifest.path):\(entry.line)"
    if let member = failed.member {
      return .otherVersion(lacking: member, place: place, range: entry.version)
    }
    // A start command may install the packages itself.
    guard !service.commandWords.joined().contains("install") else { return nil }
    guard manifest.isBuilt else { return .notInstalled(manifest: manifest.path) }
    if entry.isForDevelopment, manifest.omitsDevelopment { return .forDevelopment(place: place) }
    if isInMount { return .oldMount(place: place) }
    let isCovered = service.volumes.compactMap(\.projectSource).contains(
      ProjectPath.folder(of: manifest.path))
    return failed.isOfNode && isCovered ? nil : .oldImage(place: place)
  }
}
