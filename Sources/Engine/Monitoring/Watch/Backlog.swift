import Collecting
import Docker
import Findings
import Intake
import Live
import LogStream

/// The lines that a service had written before the watch read its log, which show whether older ones are missing.
struct Backlog {
  private let startOfWatch: Timestamp
  /// When the first line arrived; a log grows between the start of the watch and its first read.
  private let end = Timestamp.systemTime
  private var first: Timestamp?
  private var bytes = 0
  private var lines = 0

  init(startOfWatch: Timestamp) { self.startOfWatch = startOfWatch }

  mutating func add(_ record: Record) {
    guard record.time ?? .max < end.nanoseconds else { return }
    first = first ?? record.time.map(Timestamp.init(nanoseconds:))
    bytes += record.text.count + 1
    lines = max(lines, record.line + (record.lineOffsets.last ?? 0))
  }

  /// A note if a limit or the engine's rotation has cut the log of a container.
  func note(on container: ContainerInspection, _ options: WatchOptions) -> String? {
    // The watch has read the whole log of a container that is newer than itself.
    guard let first, min(first, container.created ?? first) < startOfWatch else { return nil }
    if let tail = options.tail, lines >= tail {
      return
        "\(container.service): the watch began with its last \(Phrase.count(tail, "line")) (--tail), "
        + "so the true counts may be higher."
    }
    return options.since == nil && first < startOfWatch
      ? container.rotationNote(first: first, bytes: bytes, lines: lines) : nil
  }
}

extension WatchSession {
  /// Marks the logs that lack older lines; returns the notes that say why.
  func markCutLogs(in pass: inout LogPass) -> [String] {
    var (notes, recreated): (Set<String>, Set<String>) = ([], [])
    for container in stack.inspections where logs.records(of: container.service) > 0 {
      if let note = logs.backlogs[container.service]?.note(on: container, options) {
        notes.insert(note)
      } else {
        // A watch counts anew for each container that replaces another.
        guard container.lacksFormerLog(first: nil) else { continue }
        recreated.insert(container.service)
      }
      pass.markCut(container.service)
    }
    return notes.sorted().prefix(3)
      + [ContainerInspection.recreationNote(recreated.sorted())].compactMap { $0 }
  }
}
