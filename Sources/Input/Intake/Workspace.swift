package import Builds
import Essentials
package import StackModel
package import Docker
package import Findings

/// `workspace.json` of a bundle: what the project folder, git and compose show about a stack.
///
/// All paths of files are relative to the project folder.
package struct Workspace: Codable, Equatable, Sendable {
  /// A file that a service is made from.
  package struct File: Codable, Equatable, Sendable {
    /// How the file reaches the service, and so what brings a change into effect.
    package enum Role: String, Codable, Sendable {
      /// A compose file or an env file: a new container.
      case settings
      case mounted
      /// Part of the build: a new image.
      case built
    }

    package var path: String
    package var role: Role
    package var saved: Timestamp
    /// Whether a repair has saved it, and made the running program read it.
    package var isReloaded: Bool?
    /// The lines that git showed as changed, in a bundle without `difference`.
    package var lines: [RecentChange.Line]?
    /// The commit of those lines; nil if they are not committed.
    package var commit: String?

    package init(path: String, role: Role, saved: Timestamp) {
      (self.path, self.role, self.saved) = (path, role, saved)
    }
  }

  /// The line of a project file that a frame of a stack trace names.
  package struct SourceLine: Codable, Equatable, Sendable {
    /// The path as the frame has it.
    package var path: String
    package var line: Int
    package var file: File
    package var text: String?

    package init(path: String, line: Int, file: File, text: String?) {
      (self.path, self.line, self.file, self.text) = (path, line, file, text)
    }
  }

  package struct Service: Codable, Equatable, Sendable {
    /// The files that were saved last or that its log names, the newest first.
    package var files: [File] = []
    package var sources: [SourceLine] = []
    /// When the image of its container was last built, pulled or tagged.
    package var imageTime: Timestamp?
    /// Whether the name of its container's image now means another image.
    package var hasNewerImage = false
    /// Whether the engine lacks the image that the file names, and a similar name that it has.
    package var lacksImage = false
    package var similarImage: String?
    /// The build's folder or Dockerfile, if it does not exist.
    package var missingBuildFile: String?
    /// Whether compose's hash of its settings differs from its container's; nil if not asked.
    package var hasOtherSettings: Bool?
    /// For a container in trouble: the past of its image, and the project files that its log names.
    package var imageHistory: ImageHistory?
    package var namedFiles: [String]?
    /// For a failing service or build: the versions that its last rebuild has changed.
    package var rebuild: ImageHistory.Rebuild?
    /// Whether the work that fails now has succeeded in the present container.
    package var hasSucceeded: Bool?
    /// The logged paths that its mounts lack, each with the file of that name in another mount.
    package var misplacedFiles: [String: String]?
    /// For a build or a failed import: the manifests, and a file of each own module that it misses.
    package var manifests: [Manifest]?
    package var modules: [String]?
    /// What its failed container has at the path that its error is about, a sentence each.
    package var containerPaths: [String]?
    /// The build that fits a saved log, where no compose file names it.
    package var standaloneBuild: Build.Options?

    package init() {}
  }

  /// What holds a host port or a container name that a service needs.
  package struct Holder: Codable, Equatable, Sendable {
    /// The name of a container, or a program with its process id.
    package var name: String
    package var isContainer: Bool
    /// The compose project of a container.
    package var project: String?

    package init(name: String, isContainer: Bool, project: String? = nil) {
      (self.name, self.isContainer, self.project) = (name, isContainer, project)
    }
  }

  /// How compose would start a project that has no container.
  package struct Plan: Codable, Equatable, Sendable {
    package var project: String
    package var files: [String]
    package var environmentFiles: [String]?
    /// The options of `docker compose` that the user gave, for the project folder.
    package var options: [String]
    /// The folder from which containers of the same project name were started.
    package var otherFolder: String?

    package init(project: String, files: [String], environmentFiles: [String]?, options: [String]) {
      (self.project, self.files) = (project, files)
      (self.environmentFiles, self.options) = (environmentFiles, options)
    }
  }

  package static let name = "workspace.json"
  private static let schemaPrefix = "logtriage.workspace/"

  private var schema: String = Workspace.schemaPrefix + "1"
  /// The project folder on the machine that collected it.
  package var folder: String
  /// Whether the bundle was made for one analysis, so that its files exist for no reader.
  package var isLive = false
  /// Whether all containers of the project were collected.
  package var isWhole = true
  package var plan: Plan?
  /// For a piped or saved log, the env files that replace `.env`.
  package var environmentFiles: [String]?
  /// The profiles and the service that the user named.
  package var profiles: [String] = []
  package var namedService: String?
  /// Whether compose accepts the files, and its message if not; nil if it was not asked.
  package var isAccepted: Bool?
  package var refusal: String?
  package var services: [String: Service] = [:]
  /// The names of the external networks and volumes that the engine lacks, by their keys.
  package var missingNetworks: [String: String] = [:]
  package var missingVolumes: [String: String] = [:]
  /// By host port, and by container name.
  package var portHolders: [String: Holder] = [:]
  package var nameHolders: [String: Holder] = [:]
  package var difference: Difference?
  /// The past incidents, in a bundle without `history.json`.
  package var history: [IncidentRecord]?
  /// Where the stack runs; nil if that has to be inferred from the containers.
  package var site: Site?
  /// In a bundle: the lines of source files that the briefing has quoted, by file.
  package var excerpts: [String: [Briefing.Line]]?
  /// For a project with builds: the names of its files, and those that are collected for the builds.
  package var listing: ProjectListing?
  package var buildFiles: [String]?
  /// Nil where nothing is missing that a first start needs.
  package var setup: SetupFacts?
  /// Whether the project was found for a piped or saved log, without asking the engine.
  package var isOfSavedLog: Bool?
  /// The services that the project has given to logs whose lines name none.
  package var inferredWriters: [String]?
  /// In a bundle: what was still open about a repair that `fix --apply` could not verify.
  package var unverifiedRepair: String?
  /// In a bundle: the script of an unfinished repair or restore.
  package var wayBack: WayBack?
  /// In a redacted bundle: the variables whose password Compose has shortened.
  package var cutAtDollar: [CutPassword.Location]?

  package init(folder: String) { self.folder = folder }

  /// Reads the file; nil if it is damaged or of a later version.
  package init?(json bytes: [UInt8]) {
    guard let file = try? JSONDecoder().decode(Workspace.self, from: Data(bytes)),
      file.schema == Self.schemaPrefix + "1"
    else { return nil }
    self = file
    convertMessages(in: bytes)
  }

  /// Whether a text begins like this file.
  static func begins(_ text: Substring) -> Bool { text.prefix(80).contains("\"" + schemaPrefix) }

  /// The file's bytes, with `schema` first.
  package var json: [UInt8] {
    let lines = (prettyJSON ?? "{}").split(separator: "\n").dropFirst()
    let isSchema: (Substring) -> Bool = { $0.hasPrefix("  \"schema\"") }
    return Array(
      (["{"] + lines.filter(isSchema) + lines.filter { !isSchema($0) } + [""])
        .joined(separator: "\n").utf8)
  }

  /// The invocation that stands in for the labels of containers.
  package var planned: ComposeInvocation {
    var invocation = ComposeInvocation(project: plan?.project, files: plan?.files ?? [])
    (invocation.folder, invocation.environmentFiles) = (folder, plan?.environmentFiles)
    invocation.profiles = profiles
    return invocation
  }
}
