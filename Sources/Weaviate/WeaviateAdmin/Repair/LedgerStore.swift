import JSON
import Weaviate
import WeaviateCopy

/// The files of a `VersionLedger`: in the mark of one node, and for fast reads in the current folder.
struct LedgerStore: Sendable {
  private let repair: ClusterRepair
  private let holder: RepairNode
  /// Each page of a copy writes here, and `docker exec` starts much faster than Compose.
  private let container: String

  private static let folder = "\(RepairMark.folder)/versions"
  /// A kill can cut the input short, so its size is checked.
  private static let write = #"cat > new; [ $(wc -c < new) -eq "$2" ]; mv new "$1""#

  /// `holder` is a running node whose data is set aside.
  init(_ repair: ClusterRepair, holder: RepairNode) throws {
    self.repair = repair
    self.holder = holder
    container = try repair.inspection(of: holder)?["Id"]?.string ?? holder.service
  }

  /// Gives each side the files that only the other has, and opens the ledger.
  func open() throws -> VersionLedger {
    let journal = try repair.journal()
    let inVolume = Set(try run("ls").lines)
    var count = 0
    while try synchronize("\(count + 1)", inVolume) { count += 1 }
    // If the journal shows a copy that no ledger recorded, the new ledger is incomplete.
    if try !synchronize("state", inVolume) {
      try store(journal.read.isEmpty ? "whole" : "partial", as: "state")
    }
    let isPartial: Bool = try read("state") != "whole"
    return VersionLedger(
      parts: count, isPartial: isPartial, generation: journal.generation,
      restarts: journal.vanished.restarts
    ) {
      number in
      try? read("\(number)")
    } store: { number, text in
      try store(text, as: "\(number)")
    }
  }

  /// Returns false if neither side has the file.
  private func synchronize(_ name: String, _ inVolume: Set<String>) throws -> Bool {
    switch (repair.host.size(of: path(name)) != nil, inVolume.contains(name)) {
    case (false, false): return false
    case (false, true): try repair.host.write(run(#"cat "$1""#, [name]), to: path(name))
    case (true, false): try store(read(name), as: name)
    case (true, true): break
    }
    return true
  }

  private func path(_ name: String) -> String { "\(repair.ledgerPath)/\(name)" }

  private func read(_ name: String) throws -> String {
    guard let text = repair.host.read(path(name)) else {
      throw repair.refusal(ofUnreadable: repair.ledgerPath)
    }
    return text
  }

  private func store(_ text: String, as name: String) throws {
    try repair.host.write(text, to: path(name))
    try run(Self.write, [name, "\(text.utf8.count)"], input: path(name))
  }

  @discardableResult
  private func run(_ script: String, _ arguments: [String] = [], input: String? = nil) throws
    -> String
  {
    let words: [String] = ClusterRepair.shell(
      "mkdir -p \(Self.folder); cd \(Self.folder)\n\(script)", in: holder.dataPath, arguments)
    // What was written before a signal still has to be noted.
    return try repair.docker(
      ["exec", "-i", container, "sh"] + words, input: input, isCleanup: true)
  }
}
