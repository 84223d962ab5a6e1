import Findings

extension EngineRecords {
  /// Mounts that the process may not use, if its log reports a permission error there.
  ///
  /// Most programs never write to their mounted code, so the mode alone is no fault. Only the mode
  /// bits of the mount point count: files below it, ACLs and SELinux are not seen.
  func permissionFindings(for findings: [Finding]) -> [Finding] {
    let errors = findings.filter { $0.kind == .log && PathErrorKind($0.id) == .denied }
    return checked.flatMap { container, check -> [Finding] in
      guard let user = check.user else { return [] }
      return errors.filter { $0.subject?.name == container.service }.flatMap { error in
        Self.mounts(namedBy: error, in: container).compactMap { mount in
          guard let status = check.paths[mount.destination]?.status else { return nil }
          let isReadable = status.isReadable(by: user)
          let isForWriting = mount.isWritable && (status.isFolder || isReadable)
          guard isForWriting ? !status.isWritable(by: user) : !isReadable else { return nil }
          let owner = "\(status.uid):\(status.gid)"
          let mode = String(status.mode, radix: 8)
          return checkFinding(
            isForWriting ? "path-not-writable" : "path-not-readable",
            "It runs as \(user.text) and may not \(isForWriting ? "write to" : "read") "
              + "\(mount.destination), which belongs to \(owner) with mode \(mode)",
            service: container.service,
            values: [
              "path": [mount.destination], "mount": [mount.destination], "current-owner": [owner],
              "mode": [mode], "user": [user.text],
            ], confirming: error)
        }
      }
    }
  }

  /// The mounts that hold the paths in a log finding.
  private static func mounts(
    namedBy error: Finding, in container: ContainerInspection
  ) -> [ContainerMount] {
    error.paths.compactMap { container.mount(holding: container.absolutePath($0)) }
  }

  /// Whether a log finding is about a lack of space, by the suffix of its id: `app/no-space`.
  static func reportsFullDisk(_ finding: Finding) -> Bool {
    finding.kind == .log && ["no-space", "disk-full"].contains(where: finding.id.hasSuffix)
  }

  /// Full file systems: a cause if a log reports failed writes, otherwise a risk.
  func spaceFindings(for findings: [Finding]) -> [Finding] {
    let errors = findings.filter(Self.reportsFullDisk)
    let full = checked.flatMap { container, check in
      check.paths.sorted { $0.key < $1.key }.compactMap { path, result in
        result.space.flatMap {
          $0.isFull ? (service: container.service, path: path, space: $0) : nil
        }
      }
    }
    let isFullAtReporter = full.contains { disk in
      errors.contains { $0.subject?.name == disk.service }
    }
    return full.map { service, path, space in
      // Only the client may log that its server is full. All containers share the root disk.
      let error =
        errors.first { $0.subject?.name == service }
        ?? (isFullAtReporter || path == "/" ? nil : errors.first)
      let free =
        space.freeInodes == 0
        ? "no free inodes" : "\(space.freeBytes >> 20) of \(space.totalBytes >> 20) MiB free"
      return checkFinding(
        error == nil ? "disk-nearly-full" : "disk-full",
        "\(path) has \(free)", service: service, values: ["mount": [path]],
        confirming: error)
    }
  }

  /// Entrypoints of failed containers that the kernel cannot run.
  func entrypointFindings() -> [Finding] {
    checked.compactMap { container, check in
      guard container.hasFailed, let path = container.entrypointPath, let file = check.paths[path]
      else { return nil }
      let fault: (name: String, text: String)
      if file.exists == false {
        fault = ("entrypoint-missing", "does not exist")
      } else if let status = file.status, status.mode & 0o111 == 0 {
        fault = ("entrypoint-not-executable", "is not executable")
      } else if file.hasCRLFShebang == true {
        fault = ("entrypoint-crlf", "has Windows line endings")
      } else {
        return nil
      }
      return checkFinding(
        fault.name, "Its entrypoint \(path) \(fault.text)", service: container.service,
        values: ["entrypoint": [path]])
    }
  }

  /// Reports that mounts over working directories hide nothing, if true for all suspects.
  ///
  /// One such finding refutes the cause for the whole stack. The suspects are the failed
  /// containers, or all where none has failed.
  func coveredFileFindings() -> [Finding] {
    let mounted = checked.filter { container, _ in
      container.mounts.contains {
        $0.type == "bind" && $0.destination == container.workingDirectory
      }
    }
    let failed = mounted.filter(\.container.hasFailed)
    let suspects = failed.isEmpty ? mounted : failed
    guard
      suspects.allSatisfy({
        $0.check.paths[$0.container.workingDirectory]?.coversImageFiles == false
      })
    else { return [] }
    return suspects.map { container, _ in
      checkFinding(
        "mount-hides-nothing", "Its image has no files in \(container.workingDirectory)",
        service: container.service, values: [:], severity: .neutral)
    }
  }
}
