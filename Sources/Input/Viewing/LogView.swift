import Basics
import Docker
import Findings
package import Intake
import LogImport
import LogStream

/// The logs of some evidence by service, as the analysis chooses and names them.
package struct LogView {
  /// Whether each long log is parsed on a thread of its own.
  package var readsAhead: Bool = LogReading.processors > 1
  let sets: [LogSet]
  private let choice: LogChoice
  private let names: [String: String]
  private let events: [ViewedRecord]
  private let containers: [ContainerInspection]
  private let temporaryFolder: String

  /// More logs are read one after the other, since each open one takes a buffer and descriptors.
  private static let maxOpenLogs = 32

  package init(_ intake: EvidenceIntake, temporaryFolder: String? = nil) {
    let (evidence, folders) = EvidenceReader(intake).evidence()
    containers = evidence.engine.inspections.values
    let all = LogSet.all(of: intake.viewedLogs).sets
    let known = StackFacts.serviceNames(containers, evidence.project)
    let names = ContainerServices.joined(known, logs: all.map(\.name))
    choice = LogChoice(all.map(\.name), projects: folders) { names[$0] }
    let chosen = Set(choice.singles.map(\.log) + choice.combined)
    var sets = all.filter { chosen.contains($0.name) }
    LogZones.assign(to: &sets, containers, evidence.project, names: names)
    self.sets = sets
    events = ViewedRecord.all(evidence.engine.events.values, containers)
    self.names = names
    self.temporaryFolder = temporaryFolder ?? "/tmp"
  }

  package var isEmpty: Bool { sets.isEmpty }

  /// The service that a name of a service or of a container means.
  package func service(named name: String) -> String {
    if choice.singles.contains(where: { $0.service == name }) { return name }
    let plain = ContainerName.service(from: name)
    return names[name] ?? names[plain] ?? plain
  }

  /// Resolves the times of a selection against the end of the logs, unless they are followed.
  package func resolving(_ selection: LineSelection, isFollowed: Bool = false) -> ChosenLogs {
    ChosenLogs(selection, isFollowed ? [] : sets, names: names)
  }

  /// The records of the wanted services in the order of time; each container keeps its own order.
  package func records(
    withEvents: Bool = true, withRemarks: Bool = false, of isWanted: (String) -> Bool
  ) -> MergedRecords {
    let merged = MergedRecords(Spool(in: temporaryFolder))
    let owners = Dictionary(choice.singles.map { ($0.log, $0.service) }) { first, _ in first }
    for set in sets {
      let (cursor, paths) = (LogCursor(set.files), set.name.paths)
      cursor.zones = set.zones
      if withRemarks, isWanted(LineSource.terminal.rawValue) {
        cursor.takeRemarks = { [unowned merged] remarks, path in
          for remark in remarks { merged.remarks[path, default: []].append(remark) }
        }
      }
      guard let service = owners[set.name] else {
        divide(cursor, paths, into: merged, isWanted)
        continue
      }
      merged.services.insert(service)
      guard isWanted(service) else { continue }
      let queue = merged.addQueue(
        service: service, container: container(of: set, service), paths: paths)
      queue.isForeign = cursor.isForeign
      if !set.name.first.contains(Evidence.logFilesFolder) {
        cursor.container = containers.first { $0.service == service }
      }
      if merged.cursors.count < Self.maxOpenLogs {
        merged.cursors.append(cursor)
        cursor.open()
        queue.cursor = cursor
        if readsAhead, cursor.isLongAndPlain { queue.readAhead = ReadAhead(cursor) }
      } else {
        merged.readWhole(cursor) { queue.append($0) }
      }
    }
    merged.start(events: withEvents ? events.filter { isWanted($0.service) } : [])
    return merged
  }

  /// The container of a log; one that its file is named after lacks the project, as in compose's lines.
  private func container(of set: LogSet, _ service: String) -> String? {
    if let stated = set.files.first?.container { return stated }
    let name = LogChoice.stem(of: set.name.first.lastPathPart ?? "")
    guard name != service, names[name] == service else { return nil }
    return ContainerName.replica(name, of: service) ?? name
  }

  /// Gives each container of a combined log a queue: compose prints them in no order of time.
  private func divide(
    _ cursor: LogCursor, _ paths: [String], into merged: MergedRecords, _ isWanted: (String) -> Bool
  ) {
    let covered = Set(choice.singles.map(\.service))
    var queues: [String: RecordQueue?] = [:]
    var nearby: Int64?
    var last: (container: String, queue: RecordQueue?)?
    func queue(of container: String) -> RecordQueue? {
      if let last, last.container == container { return last.queue }
      if let known = queues[container] {
        last = (container, known)
        return known
      }
      let service = container.isEmpty ? LineSource.compose.rawValue : self.service(named: container)
      merged.services.insert(service)
      let isShown = isWanted(service) && !covered.contains(service)
      let added =
        isShown ? merged.addQueue(service: service, container: container, paths: paths) : nil
      added?.isForeign = cursor.isForeign
      queues.updateValue(added, forKey: container)
      return added
    }
    merged.readWhole(cursor) { record in
      nearby = record.time ?? nearby
      guard record.container == nil, let exit = ComposeExit(record.text) else {
        queue(of: record.container ?? "")?.append(record, nearby: nearby)
        return
      }
      var record = record
      (record.level, record.time) = (exit.level, nil)
      queue(of: exit.container(among: queues.keys) ?? "")?.append(
        record, nearby: nearby, isEvent: true)
    }
  }
}
