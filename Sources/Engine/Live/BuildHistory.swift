import Essentials
package import Findings
import JSON
import Platform

/// Reads the builds that `docker buildx history` keeps, of all projects.
///
/// An older buildx, the legacy builder and Podman have no history; it is empty then.
package struct BuildHistory: Sendable {
  /// One row of the list.
  package struct Entry: Equatable, Sendable {
    package let id: String
    /// The builder's name for the context, which builds of other folders may have too.
    package let name: String
    package let started: Timestamp
    /// Also true for a build that was cancelled.
    package let hasError: Bool
  }

  /// What the builder knows about one build.
  package struct Record: Sendable {
    package enum Status: String, Sendable {
      case completed, failed, running
      case cancelled = "canceled"
    }

    package let entry: Entry
    package let status: Status
    /// Nil for a build that Compose did not start, and with Compose 2.37 and 2.38.
    package let project: String?
    package let service: String?
    /// Absolute, or from the current folder; nil if another user or machine started the build.
    package let context: String?
    /// Absolute, or from the context.
    package let dockerfile: String?
    package let target: String?
    package let arguments: [String: String]
    /// The builder's final error, and its quotation of the Dockerfile.
    package let error: String
    package let quotation: String
  }

  private let program: DockerProgram
  private let environment: [String: String]

  private static let seconds: Double = 10
  private static let maxBytes: Int = 16 << 20

  package init(_ program: DockerProgram, environment: [String: String]) {
    self.program = program
    self.environment = environment
  }

  /// The builds, the newest first.
  package func entries() -> [Entry] {
    guard !program.isPodman, isBuilderRunning else { return [] }
    // `--local` fails in a folder without a git remote.
    let listing = outputs(of: [["history", "ls", "--format", "json"]])[0] ?? []
    return Self.entries(in: listing)
  }

  /// The records of some builds in their order, without those that cannot be read.
  package func records(of entries: [Entry]) -> [Record] {
    let commands = entries.map { entry in ["history", "inspect", "--format", "json", entry.id] }
    return zip(entries, outputs(of: commands)).compactMap { entry, output in
      output.flatMap { bytes in Record(bytes, of: entry) }
    }
  }

  /// What the steps of a build printed; empty if that cannot be read.
  package func log(of entry: Entry) -> [UInt8] { logs(of: [entry])[0] ?? [] }

  /// The records of some builds with what their steps printed, asked for side by side.
  package func recordsWithLogs(of entries: [Entry]) -> [(record: Record, log: [UInt8])] {
    let logs = Background { entries.isEmpty ? [] : self.logs(of: entries) }
    let records = records(of: entries)
    return zip(entries, logs.value).compactMap { entry, log in
      records.first { record in record.entry == entry }.map { record in (record, log ?? []) }
    }
  }

  /// Parts of the images that builds have made; the history keeps them after an image is deleted.
  package func attachments(_ parts: [(entry: Entry, digest: String)]) -> [[UInt8]?] {
    outputs(
      of: parts.map { entry, digest in ["history", "inspect", "attachment", entry.id, digest] })
  }

  private func logs(of entries: [Entry]) -> [[UInt8]?] {
    let commands = entries.map { entry in ["history", "logs", "--progress", "plain", entry.id] }
    return outputs(of: commands, errors: .joined)
  }

  /// The commands of the history start a builder that is stopped, and a report must start nothing.
  private var isBuilderRunning: Bool {
    let lines = String(decoding: outputs(of: [["inspect"]])[0] ?? [], as: UTF8.self)
      .split(separator: "\n")
    let states = lines.filter { line in line.hasPrefix("Status:") }
    return !states.isEmpty && states.allSatisfy { line in line.hasSuffix(" running") }
  }

  private func outputs(of commands: [[String]], errors: ChildProcess.Errors = .discarded)
    -> [[UInt8]?]
  {
    let jobs = commands.map { words in
      ProcessBatch.Job(
        [program.name, "buildx"] + words, errors: errors, timeout: Self.seconds,
        maxOutputBytes: Self.maxBytes)
    }
    return ProcessBatch(environment: environment).run(jobs).map { result in
      result.status == 0 ? result.output : nil
    }
  }

  private static func entries(in listing: [UInt8]) -> [Entry] {
    let all = listing.split(separator: 0x0A).compactMap { line -> Entry? in
      guard let row = JSONValue(line),
        let id = row.members["ref"]?.string?.split(separator: "/").last,
        id.allSatisfy({ character in character.isLetter || character.isNumber }),
        let started = row.members["created_at"]?.string.flatMap({ text in Timestamp(rfc3339: text) }
        )
      else { return nil }
      return Entry(
        id: String(id), name: row.members["name"]?.string ?? "", started: started,
        hasError: row.members["status"]?.string == "Error")
    }
    return all.sorted { one, other in one.started > other.started }
  }
}

extension BuildHistory.Record {
  fileprivate init?(_ bytes: [UInt8], of entry: BuildHistory.Entry) {
    guard let json = JSONValue(bytes),
      let status = json.members["Status"]?.string.flatMap(Status.init)
    else { return nil }
    func pairs(_ key: String) -> [String: String] {
      (json.members[key]?.elements ?? []).reduce(into: [:]) { pairs, item in
        pairs[item.members["Name"]?.string ?? ""] = item.members["Value"]?.string ?? ""
      }
    }
    let labels = pairs("Labels")
    self.entry = entry
    self.status = status
    project = labels["com.docker.compose.project"]
    service = labels["com.docker.compose.service"]
    context = json.members["Context"]?.string
    dockerfile = json.members["Dockerfile"]?.string
    target = json.members["Target"]?.string
    arguments = pairs("BuildArgs")
    error = json.members["Error"]?.members["Message"]?.string ?? ""
    let sources = json.members["Error"]?.members["Sources"]?.string.flatMap { text in
      Data(base64Encoded: text)
    }
    quotation = String(decoding: sources ?? Data(), as: UTF8.self)
  }
}
