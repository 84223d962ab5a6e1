import Basics
import Collecting
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// What the build of a remedy takes in besides its edit, and who else gets the new image.
struct BuildReach {
  private let site: ProjectSite
  /// The engine's containers that are no service of the project.
  private let others: [ContainerInspection]

  private static let maxNames = 8

  init(_ site: ProjectSite, others: [ContainerInspection]) {
    self.site = site
    self.others = others
  }

  func concerns(about remedy: Remedy) -> [RemedyEffect.Concern] {
    let built = site.containers.filter { container in remedy.built.contains(container.service) }
    let sentences = built.distinct(by: \.service).flatMap { container in
      [otherInputs(of: container, beside: remedy), sharers(of: container, beside: remedy)]
    }
    return sentences.compactMap(\.self).map { sentence in RemedyEffect.Concern(note: sentence) }
  }

  private func otherInputs(of container: ContainerInspection, beside remedy: Remedy) -> String? {
    let name = container.service
    let unknown =
      "The build of \(name) also includes everything else that has changed since the last one."
    guard let built = ImageTags(site.environment).buildTime(ofImageOf: container) else {
      return
        "\(unknown) Docker no longer has the running container's image, so a rollback cannot restore it."
    }
    guard let inputs = BuildInputs(of: container, site.environment) else { return unknown }
    let newer = inputs.files(savedAfter: built).filter { path in
      site.patchFile == nil || site.resolvedPath(of: path) != site.patchFile
    }
    // The user may have a draft in the very file that is edited.
    let edited = Set(remedy.files.map(\.path))
    let names = newer.map { path in edited.contains(path) ? "the rest of \(path)" : path }
    guard !names.isEmpty else { return inputs.isComplete ? nil : unknown }
    return "The build of \(name) also includes what was saved since the last one: "
      + "\(names.listed(max: Self.maxNames))."
  }

  private func sharers(of container: ContainerInspection, beside remedy: Remedy) -> String? {
    func shares(_ other: ContainerInspection) -> Bool {
      !other.isOneOff && ImageTags.isSameName(other.image, container.image)
    }
    let services = Set(site.containers.filter(shares).map(\.service))
      .union(BuildInputs(of: container, site.environment)?.servicesWithImage ?? [])
    let names =
      services.subtracting(remedy.activated).subtracting(remedy.built).sorted()
      + others.filter(shares).map(\.name).sorted()
    guard !names.isEmpty else { return nil }
    return "The image \(container.image) is also used by \(names.listed(max: Self.maxNames)), "
      + "which will use the new build when recreated."
  }
}
