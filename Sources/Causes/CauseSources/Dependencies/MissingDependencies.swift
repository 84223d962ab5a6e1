import Builds
import FileMismatches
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

  func candidates(for error: IncidentError) -> [Candidate] {
    [ofOwnModule(in: error) ?? ofPackage(in: error)].compactMap(\.self)
  }

  /// The manifests that the build installs, or else all of the service; `requirements.txt` comes
  /// before a variant such as `requirements-dev.txt`.
  private func manifests(of service: String, for ecosystem: String) -> [Manifest] {
    let all = (stack.workspace?.services[service]?.manifests ?? []).filter { manifest in
      manifest.ecosystem?.name == ecosystem
    }
    let used = all.contains(where: \.isBuilt) ? all.filter(\.isBuilt) : all
    return used.sorted { one, other in one.path.count < other.path.count }
  }

  private func ownModule(_ name: String, of service: String) -> OwnModule {
    OwnModule(name, missedBy: FailingProcess(containerOf: service, in: stack.model))
  }

  /// A Python module that no listed package provides, and that the project's files explain.
  private func ofOwnModule(in failure: IncidentError) -> Candidate? {
    let service = failure.service
    let errors = stack.lines(of: failure).compactMap(StatedError.init)
    let packages = stack.dependencies(of: service).map(\.name)
    for error in errors where error.kind == .pythonModule {
      if let failed = FailedImport(error.line.text), packages.contains(where: failed.isOf) {
        continue
      }
      guard let mismatch = ownModule(error.name, of: service).mismatch else { continue }
      return stack.candidate(of: mismatch, in: service, quoting: error.line)
    }
    return nil
  }

  private func ofPackage(in error: IncidentError) -> Candidate? {
    guard let line = error.line, let failed = FailedImport(line.evidence.text),
      error.failureClass == .moduleMissing || error.isFirst && stack.failing.contains(error.root),
      failed.member == nil || !stack.isRaisedInPublishedImage(line)
    else { return nil }
    let used = manifests(of: line.service, for: failed.ecosystem.name)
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
    if case .otherVersion(let other) = fault, other.installed != nil,
      stack.workspace?.services[line.service]?.rebuild == nil
    {
      candidate.cause.facts = ["Only the present version is known."]
    }
    candidate.hasGeneralAdvice = manifest == nil && failed.member != nil
    if case .notListed(let path, isInstalled: true) = fault, mount == nil,
      let edit = adding(failed, to: path, at: line)
    {
      candidate.repair = .corrected(edit, service: line.service)
    }
    return candidate
  }

  private func installsAtStart(_ service: String) -> Bool {
    stack.project?[service: service]?.commandWords.joined().contains("install") == true
  }

  /// The line for a plain list of packages, if the project's own code has the import.
  private func adding(_ failed: FailedImport, to path: String, at line: DecisiveLine)
    -> FileCorrection?
  {
    guard let module = failed.module, path.hasSuffix(".txt"),
      let bytes = stack.evidence.readFile(path), bytes.isUTF8Text,
      let code = stack.code(of: line), code.file != nil,
      code.text?.split(whereSeparator: " .,".contains).dropFirst().first == module[...]
    else { return nil }
    let package = failed.ecosystem.packageName(of: module)
    let text = String(decoding: bytes, as: UTF8.self)
    guard !text.contains("--hash="), !text.contains("# via") else {
      return FileCorrection(
        "Add \(package) to the file from which \(path) is compiled, and compile it again")
    }
    let end = bytes.contains(0x0D) ? "\r\n" : "\n"
    var correction = FileCorrection("Add \(package) to \(path)")
    correction.files = [path: bytes + "\(bytes.last == 0x0A ? "" : end)\(package)\(end)".utf8]
    correction.caution =
      "The name comes from the import. Check that \(package) is the package that is meant."
    return correction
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
    if failed.member != nil {
      return MovedDependency(failed: failed, line: line, manifest: manifest, stack: stack).fault
    }
    let entry = manifest.flatMap(failed.entry)
    guard let manifest, entry != nil || failed.isWanted,
      stack.project?[service: line.service] != nil
    else {
      if let own = known?.modules?.lazy.compactMap(failed.folder).first {
        return .ownModule(folder: own, searchPath: ecosystem[.searchPath].joined())
      }
      guard let manifest, !ownModule(failed.module ?? "", of: line.service).isPossible else {
        return nil
      }
      let isInstalled = manifest.isBuilt || mount != nil || installsAtStart(line.service)
      return .notListed(in: manifest.path, isInstalled: isInstalled)
    }
    let place = manifest.path + (entry.map { ":\($0.line)" } ?? "")

    guard !ecosystem[.installers].isEmpty, !installsAtStart(line.service) else { return nil }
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
