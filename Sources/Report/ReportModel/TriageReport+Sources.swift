package import Findings

/// Says where the lines of a running stack came from, since no file has them.
extension TriageReport {
  /// Where a reader finds a line: in its file, or for a running stack by service and time.
  package func citation(_ evidence: Evidence) -> String {
    guard let source = Self.liveSource(evidence.source) else { return evidence.location }
    // The name of a bundle's own file does not say what it holds.
    let isFromEngine = evidence.line == nil && !evidence.source.hasPrefix("logs/")
    guard isLive else { return evidence.location + (isFromEngine ? " (\(source))" : "") }
    return source + (evidence.time.map { ", \(Phrase.zonedTime($0))" } ?? "")
  }

  /// The report with the origin of each file of a running stack in place of its name.
  package var withLiveSources: TriageReport {
    guard isLive else { return self }
    func rename(_ evidence: inout Evidence) {
      guard let source = Self.liveSource(evidence.source) else { return }
      let isPrinted =
        evidence.source.hasPrefix("logs/") && Evidence.logFile(at: evidence.source) == nil
      evidence.source = isPrinted ? "docker logs \(source)" : source
    }
    var report = self
    for index in findings.indices {
      for sample in findings[index].samples.indices {
        rename(&report.findings[index].samples[sample])
      }
    }
    for index in decisive.indices {
      rename(&report.decisive[index].evidence)
      for other in decisive[index].also.indices { rename(&report.decisive[index].also[other]) }
    }
    for index in unexplained.indices { rename(&report.unexplained[index].sample) }
    return report
  }

  /// What a member of a temporary bundle was read from; nil for a file of the project.
  private static func liveSource(_ path: String) -> String? {
    if let file = Evidence.logFile(at: path) { return "\(file.service):\(file.path)" }
    return switch path {
    case "inspect.json": "docker inspect"
    case "events.jsonl": "docker events"
    case "ps.jsonl": "docker ps"
    case "checks.json": "check of the container"
    case _ where path.hasPrefix("logs/") && path.hasSuffix(".log"):
      String(path.dropFirst("logs/".count).dropLast(".log".count))
    default: nil
    }
  }
}
