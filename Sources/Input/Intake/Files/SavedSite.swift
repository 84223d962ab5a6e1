import Basics
import Docker
import StackModel

/// The site of saved or collected evidence.
struct SavedSite {
  private(set) var site: Site
  /// Nil at a site with files.
  let described: DescribedProject?

  init(_ intake: EvidenceIntake, _ workspace: Workspace?) {
    let infos = intake.files.filter { $0.path.lastPathPart == "engine-info.json" }
    let info = infos.count == 1 ? infos.first : nil
    let engine = (try? info?.contents(limit: 1 << 20).bytes).map(EngineInfo.init)
    let containers = intake.containers
    site = workspace?.site ?? Site(containers, engine: engine)
    // Only the collector has looked for the files; a person may just have left them out.
    site.hasFiles = info == nil || containers.isEmpty || !intake.files(.composeFile).isEmpty
    described = site.hasFiles ? nil : DescribedProject(containers, at: site)
  }
}
