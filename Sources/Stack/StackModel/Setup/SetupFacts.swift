package import Findings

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

    package init(_ words: [String], source: String, deletesData: Bool = false) {
      self.words = words
      self.source = source
      self.deletesData = deletesData
    }
  }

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

  package init() {}
}
