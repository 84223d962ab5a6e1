import Basics
import ComposeFile
import Docker
package import Findings

extension Stack {
  /// Finds the errors that come from how a virtual machine shares the user's files with the engine.
  ///
  /// - Parameters:
  ///   - findings: The current findings of the logs and the engine.
  ///   - saved: When files of the project were saved, by path.
  /// - Returns: `container/mounted-file-stale`, `mounted-file-not-shared` and `chown-in-shared-folder`.
  package func sharedFolderFindings(for findings: [Finding], saved: [String: Timestamp])
    -> [Finding]
  {
    guard site.virtualMachine != nil, !site.isRemote else { return [] }
    let all = FindingSet(findings)
    let errors = findings.filter { $0.severity >= .warning }
    let found = errors.compactMap {
      fileSeenAsFolder($0) ?? unseenFile($0, saved) ?? failedChown($0, all)
    }
    return FindingSet(found).all
  }

  /// The engine mounts a folder that it cannot see as an empty one.
  ///
  /// A file that was saved after the error may really have been missing.
  private func unseenFile(_ error: Finding, _ saved: [String: Timestamp]) -> Finding? {
    guard !site.sharesProjectFolder, error.id == "container/missing-in-mount",
      let service = error.subject.flatMap({ service(named: $0.name) }),
      let target = error.paths.first, let file = service.projectFile(mountedAt: target),
      let saved = saved[file], let failed = error.last, saved < failed
    else { return nil }
    return finding(
      "mounted-file-not-shared", "\(file) exists here, and is missing in the container",
      mount: target, error)
  }

  /// The engine mounts an empty folder in place of a file that it cannot see.
  private func fileSeenAsFolder(_ error: Finding) -> Finding? {
    guard let service = error.subject.flatMap({ service(named: $0.name) }) else { return nil }
    let isMountFailure = error.id == StartFailure.mountNotDirectory.id
    let words = error.samples.map(\.text)
      .filter { isMountFailure || $0.lowercased().contains("is a directory") }
      .flatMap { $0.split { " \"':\\".contains($0) } }
    let file = mountedFiles(of: service).first { file in
      // The start also fails if a file is mounted over a folder of the image.
      words.contains(file.target[...]) && service.mount(holding: file.target)?.target == file.target
        && (!isMountFailure || file.target.lastPathPart?.contains(".") == true)
    }
    guard let file else { return nil }
    return finding(
      site.sharesProjectFolder ? "mounted-file-stale" : "mounted-file-not-shared",
      "\(file.path) is a file here, and a folder in the container", mount: file.target, error)
  }

  /// Root with all its capabilities can change any owner, except in a shared folder.
  private func failedChown(_ error: Finding, _ all: FindingSet) -> Finding? {
    guard error.id == "shell/chown-failed",
      !error.samples.contains(where: { $0.text.contains("Read-only") }),
      all.finding("container/capabilities-dropped", about: error.subject) == nil,
      let container = error.subject.flatMap({ engine.container(of: $0.name) }),
      container.isSetToRoot
    else { return nil }
    let mounts = error.paths.compactMap { container.mount(holding: container.absolutePath($0)) }
    guard let mount = mounts.first(where: { $0.type == "bind" }) else { return nil }
    return finding(
      "chown-in-shared-folder", "\(mount.destination) is shared with the virtual machine",
      mount: mount.destination, error)
  }

  private func finding(_ name: String, _ title: String, mount: String, _ error: Finding) -> Finding
  {
    Finding(
      id: "container/" + name, kind: .container, severity: .warning, title: title,
      subject: error.subject, first: error.first, last: error.last,
      samples: [Evidence(source: engine.inspections.source, text: title)],
      values: ["mount": [mount]])
  }
}
