package import Docker
import Platform

extension DockerProgram {
  /// The containers of a choice, whether they run or not.
  package func containers(_ choice: ContainerChoice = ContainerChoice(), seconds: Double = 20)
    throws(Failure) -> [ListedContainer]
  {
    ListedContainer.list(try query(.list(choice), seconds: seconds))
  }

  /// Nil if the engine does not answer soon.
  package var info: EngineInfo? { (try? query(.info, seconds: 5)).map(EngineInfo.init) }

  /// The name of the engine's machine, which inside a container is not that of this one.
  package var hostName: String { info?.hostName ?? Machine.hostName }

  /// Empty if the engine does not describe all of the containers.
  package func inspections(of ids: [String]) -> [ContainerInspection] {
    (try? ContainerInspection.list(json: query(.inspect(ids)))) ?? []
  }

  /// Whether the name of a container's image means the same layers and settings under another id.
  ///
  /// In the containerd store the id covers the record of the build, so each build changes it.
  package func hasSameImage(as container: ContainerInspection, seconds: Double) -> Bool {
    guard let digest = container.manifestDigest else { return false }
    let words = ["image", "inspect", "--platform=\(container.platform)", "--format", "{{.Id}}"]
    let id = try? output(of: words + ["--", container.image], seconds: seconds, limit: 4096)
    return id == Array("\(digest)\n".utf8)
  }
}
