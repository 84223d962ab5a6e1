import Analysis
import Basics
import ComposeFile
import Findings
import Intake
import Redaction

extension HiddenLiterals {
  /// The end of a log that counts as its errors; the bundle shows it in any case.
  private static let logBytes = 64 << 10

  /// The literals of a bundle, in which some members are files of the project.
  init(
    of members: [SupportBundle.Member], projectFiles: Set<String>, _ project: ComposeProject?,
    sources: SourceFolder?
  ) {
    self.init(.builtIn)
    func bytes(of name: String) -> [UInt8]? {
      members.first { member in member.name == name }?.bytes
    }
    keep(project) { path in bytes(of: path).map { text in String(decoding: text, as: UTF8.self) } }
    let logs = members.filter { member in
      !projectFiles.contains(member.name) && !member.name.hasSuffix(".json")
        && !member.name.hasSuffix(".jsonl")
    }
    for log in logs { add(errors: Array(log.bytes.suffix(Self.logBytes))) }
    for file in members where projectFiles.contains(file.name) && !file.isSecret {
      add(file: file.name, file.bytes)
    }
    if let workspace = bytes(of: Workspace.name).flatMap(Workspace.init(json:)) {
      add(workspace, sources)
    }
    let history = bytes(of: StackHistory.name)
    for sighting in history.flatMap(StackHistory.init(json:))?.sightings ?? [] {
      add(sighting)
      guard let around = sighting.line?.around else { continue }
      add(codeIn: Array((around.before + around.after).map(\.text).joined(separator: "\n").utf8))
    }
    for log in logs { add(codeIn: log.bytes) }
    add(codeIn: history ?? [])
  }

  private mutating func add(_ workspace: Workspace, _ folder: SourceFolder?) {
    for source in workspace.services.values.flatMap(\.sources) {
      add(file: source.file.path, Array((folder?.text(of: source.file.path) ?? "").utf8))
      add(line: source.text ?? "", ofFile: source.file.path)
    }
    for change in workspace.difference?.changes ?? [] {
      add(change.shown)
      let texts = [change.undo?.former, change.undo?.present].compactMap(\.self)
      for line in texts.flatMap(Difference.lines) { add(line: line, ofFile: change.shown.name) }
    }
  }
}
