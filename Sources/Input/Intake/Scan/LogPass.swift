import EvidenceFiles
import Failures
package import Findings
import LogStream
package import Redaction
package import Rules
package import Templates

/// The merged parts of all logs of a stack, by service.
package struct LogPass {
  package private(set) var matcher: SignatureMatcher
  package private(set) var secrets: LoggedSecrets = LoggedSecrets()
  package private(set) var inputs: [InputSummary] = []
  package private(set) var problems: [String] = []
  /// Messages on logs that were read to their end, but not as they were written.
  package private(set) var notes: [String] = []
  /// The templates of all records by service; empty unless the logs were mined.
  package private(set) var mined: [String: MinedLines] = [:]
  private var byService: [String: Activity] = [:]
  /// The activity of each log of a container, by service.
  package private(set) var containers: [String: [(name: String, activity: Activity)]] = [:]
  /// The last record of the earlier run of each service that has a log of one.
  package private(set) var earlierRunEnds: [String: Int] = [:]
  /// All services that have a log, wanted or not.
  package private(set) var services: Set<String> = []
  /// The numbers of records that a selection chose and left out, in the wanted services.
  private(set) var chosen = 0
  private(set) var leftOut = 0
  /// The containers of which a selection has left out every record, with their services.
  private(set) var emptied: [(log: LogName, container: String, service: String)] = []
  /// The activity of the present lines alone, for each service whose earlier lines are remembered.
  package private(set) var presentActivities: [String: Activity] = [:]
  /// What the signatures had found in those earlier lines.
  private var rememberedFindings: [Finding] = []

  /// The names and images of services, from sources other than logs.
  package struct Names {
    /// The service for each alias of a container.
    package var services: [String: String] = [:]
    /// The images that a service runs.
    package var images: [(service: String, image: String)] = []
    package var projects = ProjectFolders()

    package init(
      services: [String: String] = [:], images: [(service: String, image: String)] = [],
      projects: ProjectFolders = ProjectFolders()
    ) {
      self.services = services
      self.images = images
      self.projects = projects
    }
  }

  /// Merges parts; the result does not depend on their order or on how a log was split.
  ///
  /// The ranges of one log must cover it from its start, without a gap. `doubled` are compressed
  /// files that were skipped for an unpacked copy. A selection keeps only the logs of its services.
  package init(
    _ parts: [LogPart], _ index: RuleIndex, names: Names = Names(),
    doubled: [EvidenceFile] = [], selection: ChosenLogs? = nil
  ) {
    matcher = SignatureMatcher(index)
    for (service, image) in names.images { matcher.setImage(image, of: service) }
    let whole = Self.joined(parts)
    for part in whole { secrets.append(part.secrets) }
    let choice = LogChoice(whole.map(\.name), projects: names.projects) { names.services[$0] }
    let byName = Dictionary(whole.map { ($0.name, $0) }) { first, _ in first }
    for (log, service) in Self.inJoiningOrder(choice.singles, byName, names) {
      services.insert(service)
      guard let part = byName[log] else { continue }
      if selection?.isWanted(service) == false {
        inputs += part.files.map { file in
          EvidenceIntake.unused(
            file.path, "log", "left out by --service", bytes: file.statistics.bytes)
        }
      } else {
        let earlier = part.files.prefix(RotatedSet.earlierRuns(in: log.paths))
        if !earlier.isEmpty {
          let before = byService[service]?.records ?? 0
          earlierRunEnds[service] = earlier.reduce(before) { $0 + $1.statistics.records }
        }
        let file = LogChoice.stem(of: log.fileName)
        let isReplica = names.services[file] == service
        add(part, replica: isReplica ? ContainerName.replica(file, of: service) : nil) { _ in
          service
        }
      }
    }
    let covered = choice.covered
    for log in choice.combined {
      guard let part = byName[log] else { continue }
      func service(_ container: String) -> String {
        let plain = ContainerName.service(from: container)
        let known = { names.projects.service($0, in: log.first) { names.services[$0] } }
        return known(container) ?? known(plain) ?? plain
      }
      services.formUnion(part.spans.map { service($0.service) })
      services.formUnion(part.leftOut.keys.map(service))
      add(part, covered: covered) { container in
        let name = service(container)
        return covered.contains(name) || selection?.isWanted(name) == false ? nil : name
      }
    }
    // With a word filter, an expected line may be missing only because it was filtered out.
    if selection?.selection.words.isEmpty ?? true { matcher.finish() }
    let sizes = Dictionary(
      whole.flatMap(\.files).map { ($0.path, $0.statistics.bytes) }
    ) { first, _ in first }
    for (path, why) in choice.left {
      inputs.append(EvidenceIntake.unused(path, "log", why, bytes: sizes[path] ?? 0))
    }
    inputs += doubled.map { file in
      EvidenceIntake.unused(
        file.path, "log", "the input has the same part of the log unpacked", bytes: file.entry.size)
    }
  }

  /// The logs of single containers; those of a service's replicas change places among themselves.
  private static func inJoiningOrder(
    _ logs: [(log: LogName, service: String)], _ parts: [LogName: LogPart], _ names: Names
  ) -> [(log: LogName, service: String)] {
    var result = logs
    let ofContainers = logs.indices.filter { index in
      names.services[LogChoice.stem(of: logs[index].log.fileName)] == logs[index].service
    }
    for places in Dictionary(grouping: ofContainers, by: { logs[$0].service }).values {
      let replicas = places.map { parts[logs[$0].log]?.activities.values.first ?? Activity() }
      for (place, index) in zip(places, Activity.joiningOrder(of: replicas)) {
        result[place] = logs[places[index]]
      }
    }
    return result
  }

  /// The ranges of each log as one part, in the order of their names.
  private static func joined(_ parts: [LogPart]) -> [LogPart] {
    var byName: [LogName: LogPart] = [:]
    let sorted = parts.sorted { $0.offset < $1.offset }
    for part in sorted where byName[part.name]?.append(part) == nil { byName[part.name] = part }
    return byName.values.sorted { $0.name < $1.name }
  }

  /// The time span of each service's logs, sorted by service.
  package var logs: [ServiceLog] {
    byService.keys.sorted().compactMap { service in
      var log = byService[service]?.log(of: service)
      log?.versions = matcher.statedVersions(of: service)
      return log
    }
  }

  /// The activity of each service of which a line or an exit is known.
  package var activities: [String: Activity] {
    byService.filter { _, activity in activity.hasRecords || !activity.ends.isEmpty }
  }

  /// The templates of the warnings and errors that no signature of their service explains.
  package var unexplained: [UnexplainedLines] {
    let all = byService.flatMap { service, activity in
      activity.lines.unexplained.filter { !matcher.isExplained(byIDs: $0.signatures, in: service) }
    }
    return UnexplainedLines.templates(of: all)
  }

  package mutating func markCut(_ service: String) { byService[service]?.lines.isCut = true }

  /// What the signatures have found.
  package var findings: FindingSet {
    var found = matcher.findings
    for finding in rememberedFindings where found.finding(finding.id, about: finding.subject) == nil
    {
      found.insert(finding)
    }
    return found
  }

  /// Puts what is kept of a container's earlier lines before those that were read.
  package mutating func prepend(_ earlier: KeptLog) {
    let present = byService[earlier.service] ?? Activity()
    presentActivities[earlier.service] = presentActivities[earlier.service] ?? present
    var whole = earlier.activity
    whole.append(present, lastSeen: earlier.seen)
    whole.lines.isCut = true
    byService[earlier.service] = whole
    rememberedFindings += earlier.findings.filter { finding in
      finding.last.map { last in last <= earlier.activity.end ?? last } == true
    }
  }

  /// The mined records of all services together.
  package var allMined: MinedLines { mined.values.reduce(into: MinedLines()) { $0.merge($1) } }

  private mutating func add(
    _ part: LogPart, covered: Set<String> = [], replica: String? = nil,
    service: (String) -> String?
  ) {
    matcher.merge(part.matcher.renamed(service))
    let replicas = Activity.markingStops(in: part.activities).sorted { $0.key < $1.key }
    let grouped = Dictionary(grouping: replicas) { service($0.key) ?? "" }.sorted {
      $0.key < $1.key
    }
    for (container, activity) in grouped.flatMap({ _, own in
      Activity.joiningOrder(of: own.map(\.value)).map { own[$0] }
    }) {
      guard let name = service(container) else { continue }
      if activity.hasRecords {
        containers[name, default: []].append((replica ?? container, activity))
      }
      let hasOtherRequests = byService[name]?.requests ?? 0 > 0
      byService[name, default: Activity()].append(activity)
      if hasOtherRequests { byService[name]?.hasReplicas = true }
    }
    for (container, records) in part.leftOut {
      guard let name = service(container) else { continue }
      leftOut += records
      if part.chosen[container] == nil { emptied.append((part.name, container, name)) }
    }
    var used = 0
    for span in part.spans where service(span.service) != nil {
      used += span.records
      chosen +=
        part.leftOut[span.service] == nil ? span.records : part.chosen[span.service] ?? 0
    }
    for (container, lines) in part.mined ?? [:] {
      if let name = service(container) { mined[name, default: MinedLines()].merge(lines) }
    }
    for file in part.files { addInput(file, isUsed: used > 0, covered: covered) }
  }

  private mutating func addInput(_ file: LogPart.File, isUsed: Bool, covered: Set<String>) {
    let statistics = file.statistics
    let format = statistics.formatNames.joined(separator: "+")
    var input = InputSummary(
      path: file.path, format: format.isEmpty ? "plain" : format, bytes: statistics.bytes,
      lines: statistics.lines, records: statistics.records,
      damaged: statistics.damage.map { damage in
        InputSummary.Region(offset: damage.offset, bytes: damage.length, why: damage.reason)
      }, used: isUsed)
    if let refusal = statistics.refusal {
      input.note = refusal
      input.skipped = [InputSummary.Region(offset: 0, bytes: statistics.bytes, why: refusal)]
      problems.append("\(file.path): \(refusal), so it is no log; it is skipped")
    } else if statistics.records == 0, statistics.bytes == 0 {
      input.note = EvidenceIntake.empty
      problems.append("\(file.path): \(EvidenceIntake.empty)")
    } else if !isUsed, leftOut > 0 {
      input.note = "the filter selects none of its lines"
    } else if !isUsed, !covered.isEmpty {
      input.note = "the logs of its services are read from files of their own"
    } else if !isUsed {
      input.note = "no record in it"
    }
    if isUsed { notes += statistics.remarks.map { "\(file.path): \($0)" } }
    if statistics.cutLines > 0 {
      input.skipped.append(
        InputSummary.Region(
          offset: 0, bytes: statistics.cutBytes, why: "\(statistics.cutLines) over-long lines cut"))
    }
    if statistics.cutRecordBytes > 0 {
      input.skipped.append(
        InputSummary.Region(
          offset: 0, bytes: statistics.cutRecordBytes, why: "the middle of over-long records"))
    }
    if let failure = file.failure {
      input.note = failure
      problems.append(EvidenceIntake.damaged(file.path, failure))
    }
    inputs.append(input)
  }
}
