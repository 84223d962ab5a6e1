package import Docker

extension DockerProgram {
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
