import ComposeFile
import Findings

/// Chooses which log to read when a container's log is present in several formats.
///
/// `docker logs -t` output is preferred to the engine's own file, and both to a log of all
/// services: stamps of the engine and one container per file leave least to guess. Rotated parts
/// lie in one folder and are all read, and so are the files into which a service writes other lines.
package struct LogChoice {
  /// The logs of one service each, in the order in which they are read.
  package private(set) var singles: [(log: LogName, service: String)] = []
  /// Logs whose lines name their services.
  package private(set) var combined: [LogName] = []
  /// Skipped files, with the reason.
  private(set) var left: [(path: String, why: String)] = []

  /// Chooses among all logs; `service` returns the service of a container name, if it is known.
  package init(
    _ logs: [LogName], projects: ProjectFolders = ProjectFolders(), service: (String) -> String?
  ) {
    let alone = logs.filter { !$0.isCombined }
    let hosts = Self.hosts(alone, service)
    let byService = Dictionary(grouping: alone) { log in
      hosts[log] ?? Self.service(of: log) { projects.service($0, in: log.first, service) }
    }
    for (name, candidates) in byService.sorted(by: { $0.key < $1.key }) {
      let folders = Dictionary(grouping: candidates) { ProjectPath.folder(of: $0.first) }
      let best = folders.keys.min { (Self.rank($0), $0) < (Self.rank($1), $1) } ?? ""
      for (folder, group) in folders.sorted(by: { $0.key < $1.key }) {
        let group = group.sorted()
        if folder == best || Evidence.logFile(at: folder + "/") != nil {
          singles += group.map { ($0, name) }
          continue
        }
        let chosen = folders[best]?.map(\.first).min() ?? best
        for path in group.flatMap(\.paths).sorted() {
          left.append((path, "the log of \(name) is read from \(chosen)"))
        }
      }
    }
    combined = logs.filter(\.isCombined).sorted()
  }

  /// The services that have a log of their own.
  var covered: Set<String> { Set(singles.map(\.service)) }

  /// The rank of a folder, lower is better; `json-file` holds the engine's own files.
  private static func rank(_ folder: String) -> Int {
    folder.split(separator: "/").last?.contains("json") == true ? 1 : 0
  }

  private static func service(of log: LogName, _ known: (String) -> String?) -> String {
    if let container = log.container {
      let short = EngineFolder.isID(container) ? String(container.prefix(12)) : container
      return known(container) ?? short
    }
    let parts = log.first.split(separator: "/").map(String.init)
    let name = log.fileName
    if name == "-" { return known(name) ?? "stdin" }
    let stem = Self.stem(of: name)
    // `web/stdout.log` is the log of web.
    if let folder = parts.dropLast().last, streams.contains(stem), known(stem) == nil {
      return known(folder) ?? folder
    }
    return known(stem) ?? stem
  }

  private static let streams: Set<String> = ["stdout", "stderr"]

  /// The services of logs with equal names in folders that differ only in a number.
  ///
  /// `node1/app.log` and `node2/app.log` come from two hosts.
  private static func hosts(
    _ logs: [LogName], _ known: (String) -> String?
  ) -> [LogName: String] {
    var alike: [String: [LogName]] = [:]
    for log in logs where log.container == nil {
      let name = service(of: log, known)
      guard known(name) == nil, !ProjectPath.folder(of: log.first).isEmpty else { continue }
      alike[name + "\n" + withoutNumbers(ProjectPath.folder(of: log.first)), default: []].append(
        log)
    }
    var hosts: [LogName: String] = [:]
    for logs in alike.values {
      let folders = logs.map {
        ProjectPath.folder(of: $0.first).split(separator: "/").map(String.init)
      }
      guard let first = folders.first,
        let position = first.indices.first(where: { at in folders.contains { $0[at] != first[at] } }
        ),
        // Numbers alone are days or counts of one host.
        folders.allSatisfy({ $0[position].contains(where: \.isLetter) })
      else { continue }
      for (log, folder) in zip(logs, folders) {
        let name = service(of: log, known)
        let host = folder[position]
        hosts[log] = known(host) ?? (host.hasPrefix(name) ? host : "\(host)/\(name)")
      }
    }
    return hosts
  }

  private static func withoutNumbers(_ folder: String) -> String {
    var text = ""
    for character in folder where !(character.isNumber && text.last == "#") {
      text.append(character.isNumber ? "#" : character)
    }
    return text
  }

  /// The file's name without the endings of logs, of the engine's own files and of rotation.
  ///
  /// A number at the end stays: `db-1.log` and `db-2.log` may be two services.
  package static func stem(of name: String) -> String {
    var stem = Substring(name)
    while let dot = stem.lastIndex(of: "."), dot > stem.startIndex {
      let ending = stem[stem.index(after: dot)...]
      let isKnown = [
        "log", "txt", "out", "err", "gz", "zst", "xz", "bz2", "json", "jsonl", "ndjson", "csv",
        "tsv", "md", "previous",
      ]
      .contains(ending.lowercased())
      guard isKnown || (ending.count <= 3 && ending.allSatisfy(\.isNumber)) else { break }
      stem = stem[..<dot]
    }
    return stem.hasSuffix("-json") ? String(stem.dropLast(5)) : String(stem)
  }
}
