import Basics
import ComposeFile
import Diagnosis
import Findings
import Intake
import Remedies
import StackModel

/// Compares a failed import with the project's modules, its manifests, its image and its mounts.
struct MissingDependencies: CauseSource {
  let stack: ObservedStack

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    incidents.compactMap { incident in
      guard let line = stack.decisive[incident.root], let failed = FailedImport(line.evidence.text),
        incident.classes.contains(.moduleMissing) || stack.failing.contains(incident.root),
        failed.member == nil || !stack.isOfPublishedImage(line)
      else { return nil }
      let all = (stack.workspace?.services[line.service]?.manifests ?? []).filter {
        $0.ecosystem?.name == failed.ecosystem.name
      }
      let used = all.contains(where: \.isBuilt) ? all.filter(\.isBuilt) : all
      let manifest = used.first { failed.entry(in: $0) != nil } ?? used.first
      let mount = mount(holding: failed.ecosystem, of: manifest, in: line.service)
      guard let fault = fault(of: failed, line, manifest, mount) else { return nil }
      let advice = DependencyAdvice(
        fault, module: failed.module ?? "the packages", mount: mount, of: line.service,
        in: stack.known)
      var candidate = Candidate(
        .dependency, link: .named, fault.causeID, advice.title, service: line.service,
        confidence: .likely, failureClass: .moduleMissing)
      candidate.cause.objects = failed.module.map { [$0] } ?? line.objects
      candidate.quote(line.evidence)
      candidate.advise(advice.remedy)
      return candidate
    }
  }

  /// The mount from which the program takes its packages, in place of those of the image.
  private func mount(holding ecosystem: Ecosystem, of manifest: Manifest?, in service: String)
    -> DependencyAdvice.Mount?
  {
    let mounts = stack.project?[service: service]?.volumes ?? []
    if let own = mounts.first(where: { ecosystem[.folders].contains(where: $0.target.hasSuffix) }) {
      return (own.target, own.source)
    }
    guard let name = ecosystem[.beside].first, let path = manifest?.path,
      let outer = mounts.first(where: { $0.projectSource == ProjectPath.folder(of: path) })
    else { return nil }
    return (outer.target, "./" + path.folderPrefix + name)
  }

  /// Nil where the files decide nothing.
  private func fault(
    of failed: FailedImport, _ line: DecisiveLine, _ manifest: Manifest?,
    _ mount: DependencyAdvice.Mount?
  ) -> DependencyAdvice.Fault? {
    let (known, ecosystem) = (stack.workspace?.services[line.service], failed.ecosystem)
    let entry = manifest.flatMap(failed.entry)
    guard let manifest, entry != nil || failed.isWanted,
      let service = stack.project?[service: line.service]
    else {
      if let member = failed.member {
        // Only the path of a module tells a package from one of the project's own modules.
        let isInstalled = ecosystem[.source].isEmpty || line.evidence.text.contains("-packages/")
        return isInstalled ? .otherVersion(lacking: member, place: nil, range: "") : nil
      }
      if let own = known?.modules?.lazy.compactMap(failed.folder).first {
        return .ownModule(folder: own, searchPath: ecosystem[.searchPath].joined())
      }
      // A program may import its own files from the top of its source folder.
      return ["src", "app", "lib"].contains(failed.module)
        ? nil : manifest.map { .notListed(in: $0.path) }
    }
    let place = manifest.path + (entry.map { ":\($0.line)" } ?? "")
    if let member = failed.member {
      return .otherVersion(lacking: member, place: place, range: entry?.version ?? "")
    }
    // A start command may install the packages itself.
    guard !ecosystem[.installers].isEmpty, !service.commandWords.joined().contains("install") else {
      return nil
    }
    guard manifest.isBuilt || mount?.source != nil else {
      return .notInstalled(manifest: manifest.path)
    }
    if entry?.isForDevelopment == true, manifest.omitsDevelopment {
      return .forDevelopment(place: place)
    }
    if mount != nil { return .oldMount(place: place) }
    guard let built = known?.imageTime, let saved = manifest.saved, saved < built,
      known?.hasNewerImage == false
    else { return .oldImage(place: place) }
    return .lostInBuild(place: place)
  }
}
