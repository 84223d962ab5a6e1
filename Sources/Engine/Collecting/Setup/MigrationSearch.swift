import Basics
import Builds
import BuiltInPatterns
import ComposeFile
import JSON
import StackModel
import YAML

/// Finds a project's own command that creates the tables of a service; no word of a log gets into it.
struct MigrationSearch {
  typealias Migration = SetupFacts.Migration

  private let project: ComposeProject
  private let folder: ProjectFolder
  private let sources: [String]
  /// The folder of the project that is the container's working folder.
  private let home: String
  /// The words that start the service.
  private let start: [String]

  private static let frameworks = BuiltInPatterns.table("migrations")
  private static let commandNames = BuiltInPatterns.words("setup/migration-names")
  private static let deletingWords = Set(BuiltInPatterns.words("setup/deleting-words"))
  private static let migrationFolders = BuiltInPatterns.words("setup/migration-folders")
  private static let programs: Set<String> = ["python", "python3", "flask", "alembic", "aerich"]

  init(
    for service: ComposeService, in project: ComposeProject, _ folder: ProjectFolder,
    sources: [String]
  ) {
    self.project = project
    self.folder = folder
    self.sources = sources
    let options = project.buildOptions(of: service)
    let image = options.flatMap(folder.build)?.image
    let workingFolder = service.workingDirectory?.value ?? image?.process.workingFolder ?? "/"
    let mounted = service.volumes.first { mount in
      ImagePath.relative(mount.target) == ImagePath.relative(workingFolder)
    }
    let copied = (image?.files ?? [:]).filter { target, _ in
      ImagePath.parent(of: target) == workingFolder
    }
    home =
      mounted?.projectSource ?? copied.values.map { file in ImagePath.parent(of: file.source) }
      .max() ?? options?.context ?? ""
    start = service.commandWords.isEmpty ? image?.command?.words ?? [] : service.commandWords
  }

  func migration(creating tables: [String]) -> Migration? {
    let commands = [packageScript, scriptedCall, ofFramework, ownCommand].compactMap(\.self).filter(
      hasVersions)
    guard var found = commands.first(where: { command in !command.deletesData }) ?? commands.first
    else {
      return schemaFile(creating: tables)
    }
    found = generatingFirstMigrations(before: found, tables: tables)
    // The packages are in the environment of the tool that starts the service.
    if ["poetry", "uv", "pipenv"].contains(start.first), start.dropFirst().first == "run" {
      found.words = start.prefix(2) + found.words
    }
    return found
  }

  /// The command that adds a column; nil unless a migration or a model has it.
  func migration(adding logged: String) -> Migration? {
    let column = logged.split(separator: ".").last.map(String.init) ?? logged
    // The column of a relation is its field with this ending.
    let names = [column, column.hasSuffix("_id") ? String(column.dropLast(3)) : column]
    guard var found = migration(creating: []), !found.words.isEmpty else { return nil }
    let files = Dictionary(grouping: sources.filter(ServiceFiles.isWrittenByHand)) { path in
      path.split(separator: "/").dropLast().map(String.init).contains(
        where: Self.migrationFolders.contains)
    }
    let model = files[false]?.first { path in
      path.containsBytes(of: "model")
        && (folder.text(of: path) ?? "").split(separator: "\n").contains { line in
          names.contains(String(line.trimmingBlanks.prefix { $0.isAlphanumeric(or: "_") }))
        }
    }
    // Another application may have a column of the same name.
    let all = files[true] ?? []
    let own = all.filter { path in model.map { path.hasPrefix($0.folderPrefix) } ?? false }
    let isWritten = (own.isEmpty ? all : own).contains { path in
      let words = (folder.text(of: path) ?? "").split(whereSeparator: "\"'`:, \n".contains)
      return names.contains { name in words.contains(name[...]) }
    }
    if isWritten { return found }
    guard let model, let write = Self.field("write", of: found),
      let verb = Self.row(of: found)?["call"]?.texts.last
    else { return nil }
    found.changedModel = model
    found.writingWords = found.words.prefix { word in word != verb } + ShellWords.split(write)
    return found
  }

  /// The table's row for the tool that a migration calls.
  private static func row(of migration: Migration) -> YAMLNode? {
    frameworks.first { row in row["call"]?.texts.allSatisfy(migration.words.contains) == true }
  }

  private static func field(_ key: String, of migration: Migration) -> String? {
    row(of: migration)?[key]?.text
  }

  /// False if the tool's folder is there without any migration, so that its command does nothing.
  private func hasVersions(_ migration: Migration) -> Bool {
    guard let name = Self.field("versions", of: migration) else { return true }
    let templates = folder.listing.files.filter { path in path.lastPathPart == "script.py.mako" }
    return templates.isEmpty
      || templates.contains { path in hasModules(in: path.folderPrefix + name) }
  }

  private func hasModules(in path: String) -> Bool {
    folder.listing.files.contains { file in
      file.isWithin(path) && file.hasSuffix(".py") && file.lastPathPart != "__init__.py"
    }
  }

  /// Django creates no table for an application that has models and no migration.
  private func generatingFirstMigrations(before migration: Migration, tables: [String]) -> Migration
  {
    guard let generate = Self.field("generate", of: migration) else { return migration }
    let applications = sources.compactMap { path -> String? in
      guard let suffix = ["/models.py", "/models/__init__.py"].first(where: path.hasSuffix),
        case let package = String(path.dropLast(suffix.count)), let name = package.lastPathPart,
        name.allSatisfy({ character in character.isAlphanumeric(or: "_") }),
        !hasModules(in: package + "/migrations")
      else { return nil }
      let ownsTable = tables.contains { table in
        table.split(separator: ".").last?.hasPrefix(name + "_") == true
      }
      let hasModels = folder.text(of: path)?.containsBytes(of: "class ") == true
      let hasEmptyPackage = hasModels && folder.exists(package + "/migrations/__init__.py")
      return ownsTable || hasEmptyPackage && tables.contains("") ? name : nil
    }
    guard !applications.isEmpty else { return migration }
    // Without names, the command could also write a migration that drops another application's columns.
    let script = ([generate] + applications.distinct() + ["&&"] + migration.words).joined(
      separator: " ")
    return Migration(["sh", "-c", script], source: migration.source)
  }

  private static func words(in text: some StringProtocol) -> [String] {
    text.lowercased().split { character in !character.isLetter }.map(String.init)
  }

  /// The position of a name such as `db:migrate` among the known ones.
  private static func rank(of name: some StringProtocol) -> Int? {
    commandNames.firstIndex(of: words(in: name).joined(separator: "-"))
  }

  /// Whether a text, or a file that it names, has a word for deleting.
  private func deletesData(_ text: String, depth: Int = 2) -> Bool {
    let words = Self.words(in: text).replacing(["on", "delete"], with: [])
    // A word may also begin a longer one, as in `dropTableIfExists`.
    if words.contains(where: { word in Self.deletingWords.contains(where: word.hasPrefix) }) {
      return true
    }
    guard depth > 0 else { return false }
    return sources.filter { path in
      path.contains(".") && text.containsBytes(of: path.lastPathPart ?? path)
    }.prefix(4)
      .contains { path in deletesData(folder.text(of: path) ?? "", depth: depth - 1) }
  }

  private var packageScript: Migration? {
    let path = ImagePath.joined(home, "package.json")
    guard let text = folder.text(of: path), case .object(let root)? = JSONValue(text.utf8),
      case .object(let scripts)? = root["scripts"]
    else { return nil }
    let known = scripts.sorted { one, other in one.key < other.key }.filter { script in
      // `prisma migrate dev` may reset the database, and others only write a new migration.
      Self.rank(of: script.key) != nil
        && Set(Self.words(in: script.value.string ?? "")).isDisjoint(with: [
          "dev", "docker", "generate",
        ])
    }
    guard
      let script = known.min(by: { one, other in
        Self.rank(of: one.key) ?? 0 < Self.rank(of: other.key) ?? 0
      })
    else { return nil }
    let called =
      (script.value.string ?? "").split(separator: " ").map(String.init) + [
        script.key, "pre" + script.key, "post" + script.key,
      ]
    let body = scripts.filter { other in called.contains(other.key) }.compactMap(\.value.string)
      .joined(separator: "\n")
    return Migration(["npm", "run", script.key], source: path, deletesData: deletesData(body))
  }

  /// The one line of a Makefile or a script that calls a known tool, with the project's options.
  private var scriptedCall: Migration? {
    let calls = Self.frameworks.compactMap { row in row["call"]?.texts }
    let scripts =
      sources.filter { path in path.hasSuffix(".sh") || path.hasSuffix("Makefile") } + ["Makefile"]
    return scripts.prefix(16).firstResult { path in
      (folder.text(of: path) ?? "").split(separator: "\n").firstResult { line in
        let words = Array(
          line.split(whereSeparator: \.isWhitespace).map(String.init).drop { word in
            !Self.programs.contains(word)
          })
        guard let verb = calls.first(where: { call in call.allSatisfy(words.contains) })?.last,
          // A further argument may name an earlier state to go back to.
          words.drop(while: { word in word != verb }).dropFirst().allSatisfy(
            ["head", "heads", "--noinput", "--no-input"].contains),
          !line.contains("cd "), !line.contains("test"),
          words.joined().allSatisfy({ character in character.isAlphanumeric(or: "/._-=:") })
        else { return nil }
        return Migration(words, source: path)
      }
    }
  }

  private var ofFramework: Migration? {
    Self.frameworks.firstResult { row in
      let path = ImagePath.joined(home, row["file"]?.text ?? "")
      guard let text = folder.text(of: path), row["has"]?.text.map(text.containsBytes) ?? true
      else { return nil }
      let words = ShellWords.split(row["run"]?.text ?? "")
      return Migration(words.first == "flask" ? flask + words.dropFirst() : words, source: path)
    }
  }

  /// Flask's command for the application that the service starts; older releases lack `--app`.
  private var flask: [String] {
    let named = start.drop { word in word != "--app" }.dropFirst().first
    let application =
      named
      ?? start.last { word in
        word.hasSuffix(".py")
          || (word.contains(":") && word.last?.isLetter == true
            && !word.contains(where: "$ ".contains))
      }
    return (application.map { name in ["env", "FLASK_APP=" + name] } ?? []) + ["flask"]
  }

  /// A command that the project's code declares: `@app.cli.command("init-db")`.
  private var ownCommand: Migration? {
    sources.filter { path in path.hasSuffix(".py") }.firstResult { path in
      guard let text = folder.text(of: path), text.containsBytes(of: ".command("),
        text.containsBytes(of: "flask")
      else { return nil }
      let names = text.ranges(of: ".command(").map { range in
        text[range.upperBound...].dropFirst().prefix { character in
          character.isAlphanumeric(or: "_-")
        }
      }
      guard let name = names.first(where: { name in Self.rank(of: name) != nil }) else {
        return nil
      }
      let script =
        text.containsBytes(of: "FlaskGroup") ? ImagePath.remainder(of: path, below: home) : nil
      let program = script.map { script in ["python", script] } ?? flask
      return Migration(program + [String(name)], source: path, deletesData: deletesData(text))
    }
  }

  /// The only file of SQL that creates a missing table, unless a database mounts it to run it itself.
  private func schemaFile(creating tables: [String]) -> Migration? {
    let mounted = project.services.filter { service in service.product != nil }.flatMap(\.volumes)
      .compactMap(\.projectSource)
    let files = folder.listing.files.filter { path in path.hasSuffix(".sql") }.prefix(32).filter {
      path in
      let words = Self.words(in: (folder.text(of: path) ?? "").prefix(64 << 10)).filter { word in
        !["if", "not", "exists", "public"].contains(word)
      }
      return tables.contains { table in
        !table.isEmpty && words.contains(["create", "table"] + Self.words(in: table))
      }
    }
    guard files.count == 1, !mounted.contains(where: files[0].isWithin) else { return nil }
    return Migration(
      [], source: files[0], deletesData: deletesData(folder.text(of: files[0]) ?? "", depth: 0))
  }
}
