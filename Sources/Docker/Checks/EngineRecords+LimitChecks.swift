import Findings

extension EngineRecords {
  /// The share of a limit from which it counts as used up.
  private static let fullShare = 0.9

  /// Limits of memory and open files that are used up.
  ///
  /// A program with a fixed heap may work well just below its memory limit, so that is a cause only
  /// where the service responds too late, and otherwise a risk.
  func limitFindings(for findings: [Finding]) -> [Finding] {
    checked.flatMap { container, check -> [Finding] in
      var list: [Finding] = []
      if let memory = check.memory, memory.share >= Self.fullShare {
        let timeout = findings.first { Self.isTimeout($0, of: container) }
        list.append(
          checkFinding(
            timeout == nil ? "memory-nearly-full" : "memory-used-up",
            "It uses \(memory.used >> 20) of the \(memory.limit >> 20) MiB that its limit allows",
            service: container.service,
            values: [
              "used": ["\(memory.used >> 20)"], "limit": ["\(memory.limit >> 20)"],
              "service": [container.service],
            ], confirming: timeout))
      }
      if let files = check.openFiles, files.share >= Self.fullShare {
        list.append(
          checkFinding(
            "open-files-used-up",
            "A process has \(files.used) of the \(files.limit) open files that its limit allows",
            service: container.service,
            values: ["used": ["\(files.used)"], "limit": ["\(files.limit)"]]))
      }
      return list
    }
  }

  /// Whether a finding shows a timeout in a container, or in a client that names it.
  private static func isTimeout(_ finding: Finding, of container: ContainerInspection) -> Bool {
    guard finding.severity >= .warning, finding.kind != .compose else { return false }
    let names = [container.service, container.name] + container.networks.flatMap(\.addresses)
    return finding.samples.contains { sample in
      let text = sample.text.lowercased()
      guard ["timed out", "timeout", "deadline exceeded"].contains(where: { text.contains($0) })
      else { return false }
      let words = text.split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) }
      return finding.subject?.name == container.service
        || names.contains { words.contains($0.lowercased()[...]) }
    }
  }
}
