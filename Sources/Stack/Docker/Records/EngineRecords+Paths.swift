package import Findings

extension EngineRecords {
  /// Classifies the paths in log errors as inside a mount or inside the image.
  ///
  /// A folder that may not be written is a matter of the volume when a mount holds it, and of the
  /// image's user when none does. Log findings name paths by the value `path` or `file`.
  ///
  /// - Parameter findings: Findings of the logs, subjects being services.
  /// - Returns: `container/denied-on-mount`, `denied-in-image`, `missing-in-mount`,
  ///   `missing-in-image` and `folder-is-mount`, one per service.
  package func pathFindings(for findings: [Finding]) -> [Finding] {
    var results: [Finding] = []
    for finding in findings where finding.kind == .log && finding.severity != .neutral {
      guard let kind = finding.condition,
        [.deniedPath, .missingFile, .folderForFile].contains(kind),
        let service = finding.subject?.name,
        let container = container(of: service)
      else { continue }
      results += finding.paths.compactMap { pathFinding($0, of: container, kind, finding) }
    }
    return FindingSet(results).all
  }

  private func pathFinding(
    _ path: String, of container: ContainerInspection, _ kind: LoggedCondition,
    _ finding: Finding
  ) -> Finding? {
    let isAbsolute = path.hasPrefix("/")
    guard isAbsolute || !container.workingDirectory.isEmpty && !path.isEmpty else { return nil }
    let whole = isAbsolute ? path : container.workingDirectory + "/" + path
    let mount = container.mount(holding: whole)
    if kind == .folderForFile {
      guard let mount, mount.type == "bind", mount.destination == whole else { return nil }
      return Finding(
        container: "folder-is-mount", subject: finding.subject, first: finding.first,
        last: finding.last,
        samples: [Evidence(source: inspections.source, text: "\(whole) from \(mount.identity)")],
        values: ["path": [whole]])
    }
    let side = mount == nil ? "in-image" : kind == .deniedPath ? "on-mount" : "in-mount"
    let location =
      mount.map { "\(whole) is in \($0.identity), which is mounted at \($0.destination)" }
      ?? "\(whole): no mount"
    return Finding(
      container: "\(kind == .deniedPath ? "denied" : "missing")-\(side)",
      subject: finding.subject, first: finding.first, last: finding.last,
      samples: [Evidence(source: inspections.source, text: location)],
      values: ["path": [whole], "mount": mount.map { [$0.destination] } ?? []]
        .filter { !$0.value.isEmpty })
  }
}

extension Finding {
  /// The paths that a log finding names.
  package var paths: [String] { (values["path"] ?? []) + (values["file"] ?? []) }
}
