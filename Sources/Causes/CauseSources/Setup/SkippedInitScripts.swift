import Basics
import BuiltInPatterns
import ComposeFile
import Diagnosis
import FileMismatches
import Findings
import Intake
import Remedies
import StackModel

/// Leads a missing table or column to the init script that creates it, and that its database has never run.
struct SkippedInitScripts: CauseSource {
  let stack: ObservedStack

  private static let folder: String = "/docker-entrypoint-initdb.d/"
  private static let deletingWords: Set<String> = Set(
    BuiltInPatterns.words("setup/deleting-statements"))

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line else { return [] }
    let column = LookupWording.missingColumn.values(in: line.evidence.text)?["name"]
    let table = StatedError(line.evidence).flatMap { stated in
      stated.kind == .table ? stated.name : nil
    }
    guard let name = (column ?? table)?.lowercased().split(separator: ".").last.map(String.init)
    else { return [] }
    let names = [line.service] + stack.model.dependencies(of: line.service).sorted()
    var candidate = names.compactMap(stack.model.service(named:)).firstResult { server in
      self.candidate(creating: name, isColumn: column != nil, in: server)
    }
    candidate?.cause.objects = line.objects
    candidate?.quote(line.evidence)
    return [candidate].compactMap(\.self)
  }

  private func candidate(creating name: String, isColumn: Bool, in server: ComposeService)
    -> Candidate?
  {
    // A container that lacks the mount, or whose log is not known, proves nothing.
    guard server.product?.isDatabase == true, let project = stack.project,
      case let log = stack.log(of: server.name), !log.isEmpty
    else { return nil }
    let scripts = stack.model.files.mounted(by: server, in: project).filter { file in
      file.target.folderPrefix == Self.folder && file.target.hasSuffix(".sql")
    }
    let isSkipped =
      stack.findings.finding("postgres/initialisation-skipped", about: .service(server.name)) != nil
    return scripts.firstResult { script in
      let words = Self.words(in: stack.evidence.readFile(script.path) ?? [])
      let isCreated =
        isColumn
        ? Self.definesColumn(name, in: stack.evidence.readFile(script.path) ?? [])
        : Self.creates(name, words)
      guard isCreated, !log.contains(Array(script.target.utf8)) else { return nil }
      var candidate = Candidate(
        .setup, link: .named, "failure/database-not-prepared",
        "The init script \(script.path) has not run, so the \(isColumn ? "column" : "table") \(name) is missing",
        service: server.name, confidence: isSkipped ? .confirmed : .likely,
        failureClass: .databaseNotPrepared)
      candidate.cause.facts = [
        "The image runs init scripts only on an empty volume, and that of \(server.name) already had data."
      ]
      let statements = words.replacing(["on", "delete"], with: []).replacing(
        ["on", "update"], with: [])
      let script = InitScript(
        path: script.path, changesRows: !Self.deletingWords.isDisjoint(with: statements),
        addsRows: words.contains("insert"), createsDatabase: words.contains(["create", "database"]))
      candidate.advise(
        isColumn
          ? Remedy(adding: name, definedBy: script)
          : Remedy(running: script, in: server.name, stack.known))
      return candidate
    }
  }

  /// The words of a script in lower case, without comment lines and quotes.
  private static func words(in script: [UInt8]) -> [String] {
    let lines = String(decoding: script, as: UTF8.self).lowercased().split(
      whereSeparator: \.isNewline)
    return lines.filter { line in !line.trimmingBlanks.hasPrefix("--") }.flatMap { line in
      line.filter { character in !"\"`".contains(character) }
        .split { character in !character.isAlphanumeric(or: "_.") }
    }.map(String.init)
  }

  /// Whether a name begins an item of a `CREATE TABLE`, and has its type after it.
  private static func definesColumn(_ column: String, in script: [UInt8]) -> Bool {
    script.split(separator: UInt8(ascii: ";")).contains { statement in
      words(in: Array(statement)).starts(with: ["create", "table"])
        && statement.split(whereSeparator: "(,".utf8.contains).contains { item in
          let parts = words(in: Array(item))
          return parts.count > 1 && parts[0] == column
        }
    }
  }

  private static func creates(_ table: String, _ words: [String]) -> Bool {
    let names = words.replacing(["if", "not", "exists"], with: []).map { word in
      String(word.split(separator: ".").last ?? "")
    }
    return ["table", "view"].contains { kind in names.contains(["create", kind, table]) }
  }
}
