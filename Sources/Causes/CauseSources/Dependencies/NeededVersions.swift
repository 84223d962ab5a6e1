import Basics
import Builds
import BuiltInPatterns
import Diagnosis
import Docker
import FileMismatches
import Findings
import Intake
import Remedies
import StackModel

/// Leads an error that asks for a newer package to the line that installs an older one.
struct NeededVersions: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line,
      let values = LookupWording.neededVersion.values(in: line.evidence.text),
      let logged = values["name"]?.lowercased(),
      let needed = values["version"].map({ text in String(text.trimming(while: ".".contains)) }),
      let lowest = SoftwareVersion(needed),
      let pin = pin(of: logged, in: line.service), let present = SoftwareVersion(pin.version),
      present < lowest
    else { return [] }
    var candidate = Candidate(
      .dependency, link: .named, "app/module-missing",
      "\(pin.name) \(needed) or later is needed, and \(pin.file):\(pin.line) has \(pin.version)",
      service: line.service, confidence: .likely, failureClass: .moduleMissing)
    candidate.cause.objects = [pin.name]
    candidate.quote(line.evidence)
    let manifests = manifests(of: line.service).map { file in
      (file.path, file.ecosystem?.name ?? "")
    }
    let pins = PackagePins(
      build: stack.model.build(of: line.service), manifests: manifests,
      readFile: stack.evidence.readFile)
    var correction = pins.correction(raising: pin.name, to: needed, at: "\(pin.file):\(pin.line)")
    correction.otherServices = stack.services(sharing: line)
    candidate.repair = .corrected(correction, service: line.service)
    return [candidate]
  }

  private typealias Pin = (name: String, version: String, file: String, line: Int)

  private func manifests(of service: String) -> [Manifest] {
    (stack.workspace?.services[service]?.manifests ?? []).filter(\.isBuilt)
  }

  /// The one line of a manifest, or else of the Dockerfile, that gives the package a version.
  private func pin(of logged: String, in service: String) -> Pin? {
    let shortened = BuiltInPatterns.words("setup/project-name-endings").filter(logged.hasSuffix)
      .map { ending in String(logged.dropLast(ending.count)) }
    let names = [logged, logged.replacing("_", with: "-")] + shortened
    func version(_ range: some StringProtocol) -> String {
      String(range.drop { !$0.isNumber }.prefix { $0.isNumber || $0 == "." })
    }
    var pins: [Pin] = manifests(of: service).flatMap { manifest in
      manifest.entries.filter { entry in names.contains(entry.name.lowercased()) }.map { entry in
        (entry.name, version(entry.version), manifest.path, entry.line)
      }
    }
    if pins.isEmpty, let build = stack.model.build(of: service) {
      for step in build.neededStages.flatMap(\.steps) where step.keyword == "RUN" {
        for word in step.words {
          let name = word.prefix { character in character.isAlphanumeric(or: "._-") }
          let range = word[name.endIndex...]
          guard names.contains(name.lowercased()), !version(range).isEmpty else { continue }
          pins.append((String(name), version(range), build.options.dockerfile, step.line))
        }
      }
    }
    return pins.count == 1 ? pins[0] : nil
  }
}
