package import Weaviate

/// The machine that a repair runs on: the container engine, the current folder, and the user.
package protocol RepairHost: Sendable {
  /// Runs `docker`, and returns its standard output unless that goes to a file.
  func docker(_ call: EngineCall) throws -> String
  /// The size of a file in bytes; nil if it does not exist.
  func size(of path: String) -> Int?
  func read(_ path: String) -> String?
  /// The free space for snapshots; nil if unknown.
  var freeKilobytes: Int? { get }
  /// Whether a program listens on a port.
  func isTaken(_ port: PublishedPort) -> Bool
  /// Whether the addresses of containers are on this machine, and not in a virtual one.
  var reachesContainers: Bool { get }
  /// The names in a folder.
  func entries(of folder: String) -> [String]
  /// Replaces a file as a whole, and makes its folder.
  func write(_ text: String, to path: String) throws
  /// Edits one of the user's files, and keeps a copy.
  func replace(_ path: String, _ before: [UInt8], by after: [UInt8]) throws
  func rename(_ path: String, to newPath: String) throws
  func remove(_ path: String)
  /// Edits the compose files; `values` maps each service to variables, where nil removes one.
  func setEnvironment(_ values: [String: [String: String?]]) throws
  /// Copies the data of stopped nodes and their compose files, and returns the restore script's path.
  func take(_ snapshot: ClusterSnapshot) throws -> String
  /// These copy between a folder and an archive in the current folder, and read the copy back.
  func save(_ folder: NodeFolder, as archive: String) throws
  func load(_ archive: String, into folder: NodeFolder) throws
  /// Diagnoses a project, which notes its kills, and returns the parts of collections that are lost.
  @discardableResult
  func diagnose(_ project: String) -> (certain: [String], doubtful: [String])
  /// Changes what is kept about the damage of a node, and returns the result.
  func damage(of service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  /// Seconds since 1970.
  var now: Double { get }
  /// Sleeps, or returns early after a signal.
  func pause(_ seconds: Double)
  var isInterrupted: Bool { get }
  /// Shows one line to the user at once.
  func log(_ line: String)
  /// Shows what a command is about to change.
  func logPlan(_ line: String)
  /// Shows a line that asks nothing of the user, and that a short output may leave out.
  func logProgress(_ line: String)
  /// Asks the user, and returns the answer in lower case; nil without a terminal.
  func ask(_ question: String) -> String?
}

extension RepairHost {
  package func logPlan(_ line: String) { log(line) }
  package func logProgress(_ line: String) { log(line) }
}

/// One call of `docker`.
package struct EngineCall: Equatable, Sendable {
  package var arguments: [String]
  /// The file that becomes its standard input.
  package var input: String?
  /// The file that takes its standard output; it is replaced only if the call succeeds.
  package var output: String?
  /// Whether standard error counts as output, as it does for logs.
  package var joinsErrors = false
}
