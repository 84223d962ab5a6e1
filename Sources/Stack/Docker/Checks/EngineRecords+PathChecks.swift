import Findings

extension EngineRecords {
  /// Entrypoints of failed containers that the kernel cannot run.
  func entrypointFindings(for findings: [Finding]) -> [Finding] {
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
      } else if file.isBinary == true,
        findings.contains(where: { $0.rejectsEntrypoint(of: container) })
      {
        fault = ("entrypoint-foreign", "is a compiled program that this machine cannot run")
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

extension Finding {
  /// Whether the kernel rejected the format of the entrypoint itself, and not of a program that it starts.
  fileprivate func rejectsEntrypoint(of container: ContainerInspection) -> Bool {
    let program = (container.entrypoint + container.command).first ?? ""
    return id == "shell/exec-format" && subject?.name == container.service
      && samples.contains { $0.text.contains("exec \(program): ") }
  }
}
