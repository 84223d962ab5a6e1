import Synchronization

/// The copy of a repair's journal that lies with the data which it has set aside.
///
/// The project's folder can be cleaned, or belong to somebody else; the volumes go with the data.
package enum RepairMark {
  /// The paths are relative to a node's data path.
  package static let oldData: String = ClusterRepair.asideFolder
  static let folder: String = "\(oldData)/.repair"
  /// The journal without its inventory, which is small enough for every report to read.
  package static let progress: String = "\(folder)/progress.json"

  /// The warning about old data without a mark; `recover` is that command for the stack.
  package static func warning(
    aboutUnmarked services: [String], among all: [String], recover: String
  )
    -> String
  {
    let target: String = all.first { !services.contains($0) } ?? all.first ?? ""
    let words: String = ClusterRepair.shellLine(["--yes", "--to", target] + services)
    return
      "there is no record that \(oldData) of \(services.joined(separator: ", ")) was "
      + "copied back, so "
      + "objects may be missing. If they are, `\(recover) \(words)` copies them, "
      + "also those that were deleted since"
  }

  /// How objects return from the old data of some services; `serveOld` is that command for the stack.
  package static func wayBack(from services: [String], serveOld: String) -> String {
    "`\(serveOld) \(ClusterRepair.shellLine(["--yes"] + services))` opens \(oldData), and prints "
      + "the command that copies its objects back"
  }

  /// What the volumes said when a command first asked.
  struct Reading {
    var newest: RepairJournal?
    var services: Set<String> = []
  }

  fileprivate static let read = "[ ! -e \(folder)/journal.json ] || cat \(folder)/journal.json"

  /// The input has the progress in its first line, and the journal in its second.
  fileprivate static let write = """
    [ -d \(oldData) ] || [ "$1" = create ] || exit 0
    mkdir -p \(folder); cd \(folder); cat > both.new; [ $(wc -l < both.new) -eq 2 ]
    tail -n 1 both.new > journal.new; mv journal.new journal.json
    head -n 1 both.new > progress.new; mv progress.new progress.json; rm both.new
    """
}

extension ClusterRepair {
  /// The marks of all nodes; one command reads them once.
  func marks() throws -> RepairMark.Reading {
    if let known = memory.marks.withLock({ $0 }) { return known }
    var reading = RepairMark.Reading()
    for node in nodes where isComposed {
      // A data path that does not exist has no mark.
      guard let text = try? inVolume(of: node, RepairMark.read), let mark = RepairJournal(text)
      else { continue }
      reading.services.insert(node.service)
      if mark.revision > reading.newest?.revision ?? 0 { reading.newest = mark }
    }
    guard !host.isInterrupted else { throw RepairError.interrupted }
    memory.marks.withLock { [reading] in $0 = reading }
    return reading
  }

  /// Gives the journal to the nodes that are set aside, and to those with an earlier mark.
  func writeMarks(_ journal: RepairJournal) throws {
    guard !journal.aside.isEmpty, isComposed else { return }
    let marked: Set<String> = try marks().services
    for node in nodes {
      let isAside: Bool = journal.aside.contains(node.service) && journal.stage >= .stopped
      guard isAside || marked.contains(node.service) else { continue }
      // The mark is there before the first file moves.
      let mode: String = isAside && journal.stage == .stopped ? "create" : "update"
      do {
        try withInputFile(journal.progress + journal.text) { file in
          try inVolume(of: node, RepairMark.write, [mode], input: file)
        }
      } catch RepairError.failed(let reason, _) where !journal.isOpen {
        // The mark of a finished repair must not stand in the way of another, as of a full disk.
        host.log(
          "note: the copy of the repair journal on \(node.service) is not updated: \(reason)")
      }
    }
  }

  /// The shell commands that remove the marks of an open repair, and leave its data.
  func markRemovals() throws -> [String] {
    let journal = try journal()
    guard !journal.aside.isEmpty else { return [] }
    let marked: Set<String> = try marks().services.union(journal.aside)
    let run: [String] = ["docker"] + prefix + ["run", "--rm", "--no-deps", "--entrypoint", "rm"]
    return nodes.filter { marked.contains($0.service) }.map { node in
      Self.shellLine(run + [node.service, "-rf", "\(node.dataPath)/\(RepairMark.folder)"])
    }
  }

  /// Runs a script in the node's container, or beside it if that does not run.
  @discardableResult
  private func inVolume(
    of node: RepairNode, _ script: String, _ arguments: [String] = [], input: String? = nil
  ) throws -> String {
    let words: [String] = Self.shell(script, in: node.dataPath, arguments)
    let inside: [String] = prefix + ["exec", "-T", node.service, "sh"] + words
    if let output = try? docker(inside, input: input) { return output }
    return try runWithVolumes(node, "sh", words, input: input)
  }
}
