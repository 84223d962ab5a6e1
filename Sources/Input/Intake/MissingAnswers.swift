package import Docker
import Findings
import JSON

/// The questions that the engine did not answer during a collection, from the bundle's manifest.
package struct MissingAnswers {
  /// Those without which a failing service may look well; one message each.
  package private(set) var problems: [String] = []
  package private(set) var notes: [String] = []
  /// The paths of the logs that lack their older lines.
  private var cutLogs: [String] = []
  /// The paths of the logs of which nothing could be read; nil without a manifest.
  private(set) var unreadLogs: [String]?

  package init(in evidence: StackEvidence) {
    guard let manifest = evidence.readFile("manifest.json").flatMap({ JSONValue($0) })?.members,
      manifest["schema"]?.string?.hasPrefix("logtriage.collection/") == true
    else { return }
    unreadLogs = []
    // Only events tell whether the restarts of a running container are a loop.
    let hasRestarts = evidence.engine.inspections.values.contains { $0.restartCount > 0 }
    for file in (manifest["files"]?.elements ?? []).map(\.members) {
      if let name = file["name"]?.string, file["leftOutBytes"] != nil, file["problem"] == nil {
        notes.append("\(name): \(Coverage.shortenedLog), so the true counts may be higher.")
        cutLogs.append(name)
      }
      guard let name = file["name"]?.string, let reason = file["problem"]?.string?.prefix(300)
      else { continue }
      if name.hasPrefix("logs/") {
        // A health check may speak for a log that the engine does not keep, and old lines do not
        // decide the present.
        let isKnown =
          reason.contains("does not support reading") || reason.hasPrefix(Coverage.shortenedLog)
        cutLogs.append(name)
        if file["bytes"]?.integer == 0 { unreadLogs?.append(name) }
        if isKnown {
          notes.append("\(name): \(reason).")
        } else {
          problems.append("\(name): \(reason)")
        }
      } else if name == "inspect.json" {
        problems.append("Docker did not describe the containers (\(reason))")
      } else if name == "events.jsonl" {
        let text = "Docker did not list its events (\(reason))"
        if hasRestarts {
          problems.append(text)
        } else {
          notes.append(text + ", so earlier runs are unknown.")
        }
      }
    }
  }

  /// Marks the logs that a limit of the collection, the engine's rotation or a recreation has cut.
  package mutating func markCutLogs(in pass: inout LogPass, of containers: [ContainerInspection]) {
    var recreated: [String] = []
    for log in pass.logs {
      if log.sources.contains(where: { path in cutLogs.contains(where: path.hasSuffix) }) {
        pass.markCut(log.service)
      } else if let container = containers.first(where: { $0.service == log.service }),
        let input = pass.inputs.first(where: { $0.path == log.sources.first }),
        let note = container.rotationNote(first: log.first, bytes: input.bytes, lines: input.lines)
      {
        notes.append(note)
        pass.markCut(log.service)
      } else if containers.contains(where: {
        $0.service == log.service && $0.lacksFormerLog(first: log.first)
      }) {
        recreated.append(log.service)
        pass.markCut(log.service)
      }
    }
    if let note = ContainerInspection.recreationNote(recreated) { notes.append(note) }
  }
}
