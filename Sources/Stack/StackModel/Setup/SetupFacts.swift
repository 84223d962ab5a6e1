import Basics
import BuiltInPatterns
import ComposeFile
package import Findings
import YAML

/// What a project's folder and the engine show about the steps between a clone and its first start.
///
/// It has names and places, and no value of a setting.
package struct SetupFacts: Codable, Equatable, Sendable {
  /// A variable that the sources of a service read.
  package struct Variable: Codable, Equatable, Sendable {
    package var name: String
    package var hasDefault: Bool

    package init(_ name: String, hasDefault: Bool) {
      self.name = name
      self.hasDefault = hasDefault
    }
  }

  /// The project's own way to create its tables.
  package struct Migration: Codable, Equatable, Sendable {
    /// The command for the service's container; empty if `source` is a file of SQL for the database.
    package var words: [String]
    /// The file that has or implies the command.
    package var source: String
    package var deletesData: Bool
    /// The model whose column no migration has, and the command that writes one.
    package var changedModel: String?
    package var writingWords: [String]?

    package init(_ words: [String], source: String, deletesData: Bool = false) {
      self.words = words
      self.source = source
      self.deletesData = deletesData
    }
  }

  /// A line of code, and the services that are built from its file or mount it.
  package struct Use: Codable, Equatable, Sendable {
    package let file: String
    package let line: Int
    package let services: [String]

    package init(file: String, line: Int, services: [String]) {
      (self.file, self.line, self.services) = (file, line, services)
    }
  }

  /// A name that a service does not know, and the only similar one that is defined.
  package struct Misspelling: Codable, Equatable, Sendable {
    package let wrong: String
    package let right: String
    /// Its row in `Patterns/tables/lookups.yaml`.
    package let wording: String
    package let service: String
    package let uses: [Use]

    package init(_ wrong: String, for right: String, wording: String, service: String, uses: [Use])
    {
      (self.wrong, self.right, self.wording) = (wrong, right, wording)
      (self.service, self.uses) = (service, uses)
    }
  }

  /// A file that a service misses, and of which the project has only a template.
  package struct AbsentFile: Codable, Equatable, Sendable {
    package let path: String
    package let loggedPath: String
    package let template: String
    package let service: String
    /// False if it reaches the service through the image.
    package var isMounted: Bool = false
    package var isIgnoredByGit: Bool = false
    package var isIgnoredByBuild: Bool = false
    package var hasPlaceholders: Bool = false

    package init(_ path: String, loggedAs loggedPath: String, template: String, service: String) {
      (self.path, self.loggedPath) = (path, loggedPath)
      (self.template, self.service) = (template, service)
    }

    /// Whether a template has a value that only stands for one, or a secret without a value.
    package static func hasPlaceholders(_ template: String) -> Bool {
      template.split(whereSeparator: \.isNewline).contains { line in
        guard let mark = line.firstIndex(where: ":=".contains), line.trimmingBlanks.first != "#"
        else { return false }
        let key = line[..<mark].trimming(while: " \t\"'".contains)
        let written = line[mark...].dropFirst().trimming(while: " \t,;".contains)
        let value = written.trimming(while: "\"'".contains).lowercased()
        // In YAML, a key without any value begins a block.
        let isBlank = value.isEmpty && (line[mark] == "=" || !written.isEmpty)
        return EnvironmentText.isPlaceholder(value) || isBlank && SecretName.isSecret(String(key))
      }
    }
  }

  /// The packages on which the scheme of a URL depends.
  package static let decidingPackages: [String] = BuiltInPatterns.table("client-settings")
    .flatMap { row in row["drivers"]?.items ?? [] }
    .flatMap { driver in driver["packages"]?.texts ?? [] }.distinct()

  /// The template of each env file that has one, by the file's path.
  package var templates: [String: String] = [:]
  /// By service.
  package var variables: [String: [Variable]] = [:]
  /// The variables that no file sets, and the user's shell does.
  package var shellVariables: [String] = []
  /// The services that are proven to have stored nothing; nil if the engine was not asked.
  package var servicesWithoutData: [String]?
  /// By service.
  package var migrations: [String: Migration] = [:]
  /// The last commit of each manifest that is unchanged since.
  package var manifestTimes: [String: Timestamp] = [:]
  /// The installed version of the package that lacks a name, by service and module.
  package var installedVersions: [String: [String: String]] = [:]
  /// Those of `decidingPackages` that each service installs; these three are nil where there are none.
  package var clientPackages: [String: [String]]?
  package var misspellings: [Misspelling]?
  package var absentFiles: [AbsentFile]?

  package init() {}
}
