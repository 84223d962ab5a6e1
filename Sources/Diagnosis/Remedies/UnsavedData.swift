import Basics
import Findings

/// Adds backup steps before a container is recreated whose data is on no volume.
struct UnsavedData {
  /// A data path inside a service's container.
  private struct DataLocation {
    var service: KnownService
    var path: String
    /// The changes that another way of saving it needs.
    var fixes: [SettingChange]
  }

  private let locations: [DataLocation]
  private let stack: KnownStack
  /// Services whose data is on a tmpfs.
  private let inMemory: [String]

  init(_ text: PassageText) {
    stack = text.base.stack
    let findings = text.observations.findings([
      "compose/data-path-not-on-volume", "compose/weaviate/data-path-not-on-volume",
      "compose/data-beside-volume",
    ])
    locations = findings.compactMap { finding -> DataLocation? in
      guard let path = finding.values["in-container"]?.first,
        let service = finding.subject.flatMap({ text.base.stack[$0.name] })
      else { return nil }
      return DataLocation(service: service, path: path, fixes: finding.fixes)
    }.distinct(by: \.service.service)
    inMemory = stack.services.filter(\.keepsDataInMemory).map(\.service)
  }

  /// A warning about data on a tmpfs, which a mere stop deletes; empty if there is none.
  var warning: String {
    guard !inMemory.isEmpty else { return "" }
    return "The data of \(inMemory.joined(separator: ", ")) is on a tmpfs: a stop, a restart or a "
      + "new container deletes it. Have a copy before any such step."
  }

  /// Inserts a step that copies the data out and mounts it, before the first recreation.
  ///
  /// A remedy that moves the data to its volume itself stays as it is.
  func saved(_ steps: [Remedy.Step], _ changes: inout [SettingChange]) -> [Remedy.Step] {
    let lost = locations.filter { location in
      !location.fixes.contains(where: changes.contains)
        && steps.contains { Self.recreates($0, location.service) }
    }
    guard
      let first = steps.firstIndex(where: { step in
        lost.contains { Self.recreates(step, $0.service) }
      })
    else { return steps }
    // Running nodes are started again: later steps may query them, or replace one at a time.
    let isStopped = steps[..<first].contains { $0.command?.contains(" stop ") ?? false }
    var names: [String] = []
    var commands: [String] = []
    var checks: [String] = []
    for location in lost {
      let service = ServiceCommands(stack: stack, service: location.service)
      let folder = "\(location.service.service)-data"
      guard let container = service.container, let from = ShellWord.quoted(location.path),
        let to = ShellWord.quoted(folder), case .command(let stop) = service["stop"],
        case .command(let start) = service["start"]
      else { continue }
      changes.append(
        SettingChange(
          service: location.service.service, path: "volumes.\(location.path)",
          value: "./\(folder):\(location.path)"))
      names.append(location.service.service)
      // Into a folder that exists, the copy would go one level too deep.
      let aside = "{ [ ! -e \(to) ] || mv \(to) \(to).$(date +%s); }"
      let copy =
        "docker cp --archive \(container):\(from) \(to).$$ && \(aside) && mv \(to).$$ \(to)"
      // `set -e` ends a script only at the last command of a line, so a failure is repeated there.
      commands.append(
        isStopped ? "\(copy) || false" : "\(stop) && \(copy) || { \(start); false; }\n\(start)")
      checks.append(to)
    }
    guard !names.isEmpty else { return steps }
    var result = steps
    result.insert(
      Remedy.Step(
        "Copy the data of \(names.joined(separator: ", ")) out, and mount the copy: "
          + Remedy.Step.diffSuffix,
        why:
          "It is on no volume and would be deleted with the container. What is written after this "
          + "is not in the copy, so let nothing write until the next steps are done.",
        command: commands.joined(separator: "\n"),
        verify: "ls \(checks.joined(separator: " "))   # expected: the files of each"),
      at: first)
    return result
  }

  // MARK: New containers

  private static func recreates(_ step: Remedy.Step, _ service: KnownService) -> Bool {
    step.command?.split(separator: "\n").contains { recreates($0, service) } ?? false
  }

  /// The `logtriage cluster` commands that recreate nodes, or work on their volumes.
  private static let repairs: [String] = [
    "set-aside", "start", "restart", "save", "copy-raft", "repair-shards", "repair-disk",
    "restore-names",
  ]

  /// Whether a line creates the service again, or looks for its data in another container.
  ///
  /// `docker compose up -d db` does, and so does `docker compose run --rm --entrypoint sh db …`.
  private static func recreates(_ line: Substring, _ service: KnownService) -> Bool {
    service.product == "weaviate" && !line.contains("--from-container")
      && repairs.contains { line.hasPrefix("logtriage cluster \($0) ") }
      || line.hasPrefix("logtriage cluster writable ") && line.hasSuffix(" \(service.service)")
      || line.ranges(of: " up -d").contains { covers(service, in: line[$0.upperBound...]) }
      || ["sh", "tar"].contains { program in
        line.ranges(of: " --entrypoint \(program) ").contains {
          covers(service, in: line[$0.upperBound...])
        }
      }
  }

  /// Whether a command's arguments cover a service: by its name, by a variable, or by naming none.
  private static func covers(_ service: KnownService, in arguments: Substring) -> Bool {
    let names = arguments.prefix { !";&|".contains($0) }.split(separator: " ")
      .filter { !$0.hasPrefix("-") }
    return names.isEmpty || names.contains { $0 == service.service || $0.contains("$") }
  }
}
